# Sets homework for a class, tightens the permissions overnight, marks the work, and tries the earlier backup.
contest 'class: 9A'
export DIKAST_DATA_DIR=laptop
printf 'Name,Username\nAda Lovelace,ada\nAlan Turing,alan\n' >9a.csv
dikast class create 9A --json >out/class.json
dikast class import 9A 9a.csv --json >out/import.json
mkdir stick
dikast backup --keep stick --json >out/keep.json
start laptop sage --contest week1 --lead 1 --guests 127.0.0.1:0
dikast contest start
await laptop.log '"type":"block-committed"'
stop laptop
chmod -R go-rwx laptop
start laptop sage --contest week1
dikast contest end
dikast mark ada A 1
await laptop.log '"type":"contest-ended"'
dikast contest finalize
for round in 1 2; do dikast grades --out out/grades.csv; done
dikast gradebook 9A --json >out/gradebook.json
stop laptop
cp stick/*/earlier.dikast-backup copy.dikast-backup
dikast restore copy.dikast-backup --data-dir old
dikast class list --data-dir old --json >out/restored-classes.json
