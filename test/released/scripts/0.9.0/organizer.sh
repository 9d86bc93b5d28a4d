# Estimates a round, hosts its folder, replaces it after an edit, and reads the full status.
contest
export DIKAST_DATA_DIR=sage
dikast contest check week1 --teams 1000 --json >out/check.json
start sage sage week1
first=$(ready sage invite)
stop sage
sed -i 's/Week 1/Week one/' week1/contest.yaml
start sage sage week1 --replace
test "$(ready sage invite)" != "$first"
dikast status --verbose --json | jq -r .status.name >out/name.txt
