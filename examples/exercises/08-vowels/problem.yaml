problem_format_version: 2025-09
uuid: 7bdc8d0a-c686-4dc3-aa95-750776df639e
type: pass-fail
name: Counting Vowels
keywords: [strings, loops]
license: cc0
rights_owner: The dikast authors
credits:
  authors: The dikast authors
limits:
  time_limit: 1
  memory: 256
