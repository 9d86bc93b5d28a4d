problem_format_version: 2025-09
uuid: 7b7a7cf8-25d5-4eb8-8c44-7773aaed64b5
type: pass-fail
name: Secret Message
keywords: [strings, remainders]
license: cc0
rights_owner: The dikast authors
credits:
  authors: The dikast authors
limits:
  time_limit: 1
  memory: 256
