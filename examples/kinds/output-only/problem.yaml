problem_format_version: 2025-09
uuid: 9828e34e-860c-4fee-90b2-6e2d0960a53a
name: The Shortest Ruler
license: cc0
rights_owner: The dikast authors
credits: The dikast authors
# Contestants download the inputs and submit the answers.
type: [scoring, submit-answer]
