problem_format_version: 2025-09
uuid: b642c5d3-7edc-42f6-b92a-dcffcc990b80
type: pass-fail
name: Countdown
keywords: [loops]
license: cc0
rights_owner: The dikast authors
credits:
  authors: The dikast authors
limits:
  time_limit: 1
  memory: 256
