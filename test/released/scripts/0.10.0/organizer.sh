# Changes the problems after a team has joined, forgets a tunnel, resets every login, and lists the parts of outages.
contest
export DIKAST_DATA_DIR=sage
dikast contest check week1 --verbose --json >out/check.json
start sage sage week1 --guests 127.0.0.1:0
printf '%s\n' name Red Blue >teams.csv
dikast team import teams.csv --json >out/import.json
start ada join "$(ready sage invite)" --name Ada
await ada.log '"type":"registered"'
stop sage
sed -i 's/Week 1/Week one/' week1/contest.yaml
start sage sage week1 --replace --guests 127.0.0.1:0
dikast status --json | jq -r .status.name >out/name.txt
dikast invite --guests-url none --json >out/invite.json
dikast roster reset --all --json >out/reset.json
dikast decide --parts --json >out/parts.json
