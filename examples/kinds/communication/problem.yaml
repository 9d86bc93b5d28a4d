problem_format_version: 2025-09
uuid: 3b0f6d1e-52c7-4f0a-8a43-9c2e7d5b1f64
type: [scoring, communication]
name:
  en: Postcards
license: cc0
rights_owner: The dikast authors
credits:
  authors: The dikast authors
limits:
  time_limit: 1
  memory: 256
# The program in manager/ talks to two separate instances of a submission.
communication:
  instances: 2
