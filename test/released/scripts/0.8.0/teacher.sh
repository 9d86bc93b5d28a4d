# Holds a lesson that no one attends, gives a mark, sees what is open, and exports the grades and the grade book.
contest 'class: 9A' 'points_per_test: true'
export DIKAST_DATA_DIR=sage
printf '%s\n' 'Name,Student ID' 'Ada Lovelace,001815' 'Alan Turing,001912' >9a.csv
dikast class new 9A
dikast class import 9A 9a.csv --json >out/import.json
start sage sage --contest week1 --lead 1 --guests 127.0.0.1:0
dikast contest start
await sage.log '"type":"block-committed"'
dikast mark ada.lovelace A 80
dikast contest end
await sage.log '"type":"contest-ended"'
dikast decide --json | jq -c '{type}' >out/open.json
dikast contest finalize
dikast grades --out out/grades.csv
dikast grades --json >out/grades.json
dikast gradebook 9A --out out/gradebook.csv
