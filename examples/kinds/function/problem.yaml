problem_format_version: 2025-09
uuid: 4f0b7d52-8c1e-4a69-9d37-b25e6a90c4f1
type: pass-fail
name:
  en: Two Sum
license: cc0
rights_owner: The dikast authors
credits:
  authors: The dikast authors
# The starter code and the graders of all languages are generated from this line.
function: "twoSum(nums: int[], target: int): int[]"
limits:
  time_limit: 1
  memory: 256
