# Downloads the problems, submits a wrong and a right solution, and reads the verdicts and the scoreboard.
contest
start sage sage --contest week1 --lead 1 --open-at 1
start ada join "$(ready sage invite)" --name Ada
export DIKAST_DATA_DIR=ada
await ada.log '"type":"problem-changed".*"state":"open"'
dikast problems --json >out/problems.json
dikast problems --download out/problems
refused unknown-problem dikast submit right.py --problem Z --json
code=0
dikast submit wrong.py --problem A --watch || code=$?
echo "$code" >out/wrong-answer.txt
dikast submit right.py --problem A --watch --json | tail -1 >out/verdict.json
dikast submissions --json >out/submissions.json
jq -r '.. | .verdict? | strings' out/submissions.json | sort -u >out/verdicts.txt
dikast clarify ask --problem A 'Can the numbers be negative?' --json >out/question.json
dikast board --json >out/board.json
