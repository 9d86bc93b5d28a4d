# Tests and submits from a folder that has been worked in, with helper programs, editors' leftovers and own tests.
contest
start sage sage --contest week1 --lead 1 --open-at 1
start ada join "$(ready sage invite)" --name Ada
export DIKAST_DATA_DIR=$PWD/ada
out=$PWD/out
dikast problems --download 'my round' --wait
cd 'my round/A'
printf '# @FAKE@ sum\r\n' >main.py
mkdir .vscode __pycache__
for name in brute.py gen.py main.py~ .main.py.swp notes.txt a.out .vscode/tasks.json __pycache__/main.pyc; do
  cp ../../wrong.py "$name"
done
printf '999 2\r\n' >test/windows.in
printf '1001\r\n' >test/windows.out
echo 40 2 >test/no-answer.in
dikast test | awk '/^(sample|test)\/[^:]* / { print $1, $2 }' >"$out/tests.txt"
dikast submit --watch --json | tail -1 | jq -c '[.. | .verdict? | strings] | unique' >"$out/verdict.txt"
dikast board --json | jq -c '.board.rows[] | [.displayName, .rank, .solved, .cells[0].attempts]' >"$out/board.txt"
dikast problems --download ..
find . -type f | LC_ALL=C sort | grep -v dikast >"$out/files.txt"
cp main.py "$out/solution.txt"
