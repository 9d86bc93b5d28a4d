# Signs in as a team from a terminal, submits, and signs out again.
contest
start sage sage --contest week1 --lead 1 --guests 127.0.0.1:0
dikast team add Lambda --username lambda --password correct-horse --data-dir sage
start ada join "$(ready sage invite)" --role observer
export DIKAST_DATA_DIR=ada
dikast version --json >out/version.json
dikast contest start --data-dir sage
await ada.log '"type":"problem-changed".*"state":"open"'
echo correct-horse | dikast login lambda --json >out/login.json
dikast submit right.py --problem A --watch --json | tail -1 >out/verdict.json
dikast logout --json >out/logout.json
dikast stop --yes
