problem_format_version: 2025-09
uuid: b9a40336-4e00-4c38-87f0-4d939f1e3d2e
type: pass-fail
name: School Trip
keywords: [division, rounding]
license: cc0
rights_owner: The dikast authors
credits:
  authors: The dikast authors
limits:
  time_limit: 1
  memory: 256
