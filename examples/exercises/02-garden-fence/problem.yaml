problem_format_version: 2025-09
uuid: 6e6cf03e-f6a3-44b1-921c-b4d2077bb345
type: pass-fail
name: Garden Fence
keywords: [arithmetic]
license: cc0
rights_owner: The dikast authors
credits:
  authors: The dikast authors
limits:
  time_limit: 1
  memory: 256
