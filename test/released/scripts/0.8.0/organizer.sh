# Answers what is open, finalizes, exports the results for the ICPC, and lets a contestant check the archive.
contest
export DIKAST_DATA_DIR=sage
start sage sage --contest week1 --lead 1 --open-at 1
start ada join "$(ready sage invite)" --name Ada
dikast problems --download round --wait --data-dir ada
await ada.log '"type":"block-committed"'
dikast team edit Ada --icpc-id 900042
dikast submit right.py --problem A --watch --data-dir ada
dikast clarify ask 'Can a be negative?' --data-dir ada
until dikast decide --json | jq -ce '.items[] | select(.kind == "questions")' >out/question.json; do sleep 0.25; done
dikast decide --accept questions --with No. --dry-run --json >out/preview.json
dikast decide --accept questions --with No. --yes
dikast team adjust Ada --penalty 20 --reason 'used a phone'
dikast contest end
await sage.log '"type":"contest-ended"'
dikast contest finalize
dikast export --format icpc-csv --full --out out/results.csv
cut -d, -f1-4 out/results.csv >out/results.txt
dikast export --archive week1.dikast-archive
until dikast status --data-dir ada --json | jq -e .status.final; do sleep 0.25; done
dikast board --differences --data-dir ada --json >out/differences.json
dikast export --archive mine.dikast-archive --no-sources --no-bundles --data-dir ada
dikast audit week1.dikast-archive --against mine.dikast-archive --json |
  jq -c '{type, ok, against, differences, changedRanks, unverified}' >out/audit.json
