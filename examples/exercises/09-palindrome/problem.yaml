problem_format_version: 2025-09
uuid: 908048fc-a61b-42dd-a407-21157df21959
type: pass-fail
name: Palindrome
keywords: [strings]
license: cc0
rights_owner: The dikast authors
credits:
  authors: The dikast authors
limits:
  time_limit: 1
  memory: 256
