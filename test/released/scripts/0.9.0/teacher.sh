# Holds an exam that a pupil misses, excuses the absence, and exports the grades.
contest 'class: 9A' 'points_per_test: true' 'exam: true'
export DIKAST_DATA_DIR=sage
printf '%s\n' 'Name,Student ID' 'Ada Lovelace,001815' >9a.csv
dikast class new 9A
dikast class import 9A 9a.csv
start sage sage week1 --lead 1 --guests 127.0.0.1:0
dikast contest start
await sage.log '"type":"block-committed"'
dikast contest end
await sage.log '"type":"contest-ended"'
until dikast decide --json | jq -ce '.items[] | select(.kind == "absent")' >out/absent.json; do sleep 0.25; done
dikast decide --accept absent --yes
dikast grades --out out/grades.csv
dikast grades --json >out/grades.json
