problem_format_version: 2025-09
uuid: 257ac6c7-3729-4dbb-a0f4-9d73633f90fd
type: pass-fail
name: Class Vote
keywords: [dictionaries, sorting]
license: cc0
rights_owner: The dikast authors
credits:
  authors: The dikast authors
limits:
  time_limit: 1
  memory: 256
