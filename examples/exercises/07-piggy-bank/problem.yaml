problem_format_version: 2025-09
uuid: e1ef3029-164f-4726-8df8-69bd284b9569
type: pass-fail
name: Piggy Bank
keywords: [loops]
license: cc0
rights_owner: The dikast authors
credits:
  authors: The dikast authors
limits:
  time_limit: 1
  memory: 256
