# Checks whether the scoreboard is final, and how old it is.
contest
start sage sage --contest week1 --lead 1 --open-at 1
start ada join "$(ready sage invite)" --name Ada
await ada.log '"type":"block-committed"'
dikast status --data-dir ada --json | jq -c '.status | {final, asOf}' >out/status.json
dikast board --data-dir ada --json >out/board.json
