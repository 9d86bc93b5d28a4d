# Lets a contestant choose her division, searches the questions, declines a STUN server, and prepares a club's next round.
contest 'division_choices: [Asia, Europe]' 'balloons: false' 'printing: false'
export DIKAST_DATA_DIR=sage
start sage sage week1
start ada join "$(ready sage invite)" --name Ada --division Asia
await ada.log '"type":"registered"'
dikast team list --json | jq -r '.teams[].division' >out/division.txt
dikast clarify list --search negative --json >out/questions.json
dikast invite --stun none --json >out/stun.json
dikast standby invite --stun none --json >out/standby.json
dikast class new Tuesday --club --json >out/club.json
dikast class group week1 --to Tuesday --yes --json >out/group.json
dikast contest copy week1 week2 --name 'Week 2' --no-problems --json >out/copy.json
