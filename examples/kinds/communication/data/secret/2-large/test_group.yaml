max_score: 80
score_aggregation: min
