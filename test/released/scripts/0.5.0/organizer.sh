# Runs a frozen contest with a standby, feeds a projector, and publishes the results after the standby has gone.
contest 'scoreboard_freeze_duration: 1:00:00' 'evaluators: organizers'
export DIKAST_DATA_DIR=sage
start sage sage --contest week1 --lead 1
start spare join "$(dikast standby invite --json | jq -r .invite)" --name spare
start ada join "$(ready sage invite)" --name Ada
await ada.log '"type":"registered"'
dikast contest start --json >out/start.json
await ada.log '"type":"problem-changed".*"state":"open"'
dikast submit right.py --problem A --watch --data-dir ada
for round in 1 2; do dikast export --out out/board.html; done
dikast contest end --json >out/end.json
await spare.log '"type":"contest-ended"'
stop spare
dikast contest finalize
await sage.log '"change":"finalize"'
dikast contest unfreeze
dikast board --json >out/board.json
dikast export --out out/results.csv
dikast export --archive out/week1.dikast-archive --json >out/export.json
# Which kinds of entry a log has depends on the run.
dikast audit out/week1.dikast-archive --json | jq -c 'del(.entries)' >out/audit.json
