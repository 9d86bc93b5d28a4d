problem_format_version: 2025-09
uuid: ddd7bda3-1bdf-4c76-97a6-414a75b59bff
type: pass-fail
name: Warmest Day
keywords: [lists]
license: cc0
rights_owner: The dikast authors
credits:
  authors: The dikast authors
limits:
  time_limit: 1
  memory: 256
