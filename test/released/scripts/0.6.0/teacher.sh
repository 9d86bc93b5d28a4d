# Imports next term's list by mistake, takes it back, and restores an earlier generation of the backup.
export DIKAST_DATA_DIR=laptop
printf 'Name,Username\nAda Lovelace,ada\nAlan Turing,alan\n' >9a.csv
printf 'Name\nAda King\nGrace Hopper\n' >wrong.csv
dikast class create 9A
dikast class import 9A 9a.csv
mkdir stick
dikast backup --keep stick
dikast class import 9A wrong.csv --accept-suggestions --json >out/import.json
dikast class undo --json >out/undo.json
dikast gradebook 9A --out out/gradebook.csv --yes
dikast restore stick --list --json >out/generations.json
dikast restore stick --generation 1 --data-dir old --json >out/restore.json
dikast backup out/term.dikast-backup --json >out/backup.json
