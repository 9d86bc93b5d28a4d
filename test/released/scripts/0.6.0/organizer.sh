# Tries the recovery key, loses the standby before the end, and forces the final steps.
contest 'scoreboard_freeze_duration: 1:00:00'
export DIKAST_DATA_DIR=sage
start sage sage --contest week1 --lead 1 --guests 127.0.0.1:0
start spare join "$(dikast standby invite --json | jq -r .invite)" --name spare --guests off
dikast team add Ada --json >out/team.json
dikast contest start
await spare.log '"type":"block-committed"'
dikast recovery-key --json >out/key.json
address=$(ready spare 'addresses[0]')
dikast recover "$(jq -r .key out/key.json)" --from "$address" --dry-run --data-dir empty --json >out/recoverable.json
dikast stop --data-dir spare --yes
wait "$(cat spare.pid)"
dikast contest end
await sage.log '"type":"contest-ended"'
dikast contest held --json >out/held.json
dikast contest finalize --force --skip-confirmations --json >out/finalize.json
dikast contest unfreeze --force
for round in 1 2; do dikast export --out out/results.csv --yes; done
