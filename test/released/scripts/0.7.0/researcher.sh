# Studies machines that do not judge, and counts the wrong ranks.
cat >study.yaml <<'END'
seeds: 1
contest: { nodes: 6 }
time: { warmUp: 5 s, duration: 20 s }
machines: { freeRiders: 20 % }
measures: [verdictLatency.p50, wrongRanks]
END
dikast sim run study.yaml --out results --jobs 1 --json |
  jq -c 'select(.type == "run").values | with_entries(select(.key | test("^(rider|giver)Latency|^wrongRanks")))' >out/run.json
cp results/runs.csv out
