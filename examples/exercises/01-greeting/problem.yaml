problem_format_version: 2025-09
uuid: 41560879-1c6e-4da0-9da7-92319ff9d1b6
type: pass-fail
name: Greeting
keywords: [input, output]
license: cc0
rights_owner: The dikast authors
credits:
  authors: The dikast authors
limits:
  time_limit: 1
  memory: 256
