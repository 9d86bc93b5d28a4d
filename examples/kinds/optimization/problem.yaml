problem_format_version: 2025-09
uuid: 46c7e1be-fe38-41ca-ad29-ae96c96e3272
name: The Herald's Round
license: cc0
rights_owner: The dikast authors
credits: The dikast authors
type: scoring
# The validator writes each test's value to score.txt. Points are relative to the best team's values.
optimization: minimize
limits:
  time_limit: 2.0
  memory: 256
