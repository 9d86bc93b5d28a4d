# Tests and submits a solution that imports a module from another folder, which the jury then sees too.
contest
start sage sage --contest week1 --lead 1 --open-at 1
start ada join "$(ready sage invite)" --name Ada
export DIKAST_DATA_DIR=$PWD/ada
out=$PWD/out
dikast problems --download round --wait
cd round/A
mkdir lib
printf '# @FAKE@ sum\nimport lib.tools\n' >main.py
echo 'LIMIT = 100' >lib/tools.py
dikast test --full --json >"$out/test.json"
dikast submit --watch
id=$(dikast submissions --json | jq -r '.submission.submission')
dikast jury "$id" --data-dir ../../sage | grep -o 'LIMIT = 100' >"$out/module.txt"
