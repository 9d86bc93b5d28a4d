problem_format_version: 2025-09
uuid: 1dd77532-f368-4fc6-bf65-51dab39c4d83
type: pass-fail
name: Ticket Price
keywords: [conditions]
license: cc0
rights_owner: The dikast authors
credits:
  authors: The dikast authors
limits:
  time_limit: 1
  memory: 256
