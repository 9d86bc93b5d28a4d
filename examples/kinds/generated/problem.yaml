problem_format_version: 2025-09
uuid: 9a6e4c27-1d3b-4e85-b0f2-6c8d2a7e3f19
type: pass-fail
name:
  en: Best Stretch
license: cc0
rights_owner: The dikast authors
credits:
  authors: The dikast authors
limits:
  time_limit: 1
  memory: 256
