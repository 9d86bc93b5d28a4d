problem_format_version: 2025-09
uuid: f619b308-1950-425b-b397-1558dbe1d965
name: The Sieve
license: cc0
rights_owner: The dikast authors
credits: The dikast authors
# An ordinary problem. "rank_by: time" or "tie_break: time" in contest.yaml makes the faster solution win.
limits:
  time_limit: 2.0
  memory: 256
