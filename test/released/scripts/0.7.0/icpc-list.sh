# Finds the column of the teams' ICPC IDs in the reply of an import.
contest
export DIKAST_DATA_DIR=sage
start sage sage --contest week1
printf '%s\n' 'Team,ICPC ID' 'Red,900042' 'Blue,900043' >teams.csv
dikast team import teams.csv --json >out/import.json
jq -c .table.columns out/import.json >out/columns.txt
