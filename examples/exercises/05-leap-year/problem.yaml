problem_format_version: 2025-09
uuid: fc50dd9f-4e9f-4ef9-976f-9014cee785e8
type: pass-fail
name: Leap Year
keywords: [conditions, remainders]
license: cc0
rights_owner: The dikast authors
credits:
  authors: The dikast authors
limits:
  time_limit: 1
  memory: 256
