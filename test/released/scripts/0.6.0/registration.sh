# Opens registration, and stops the sage for the night once someone has joined.
contest
export DIKAST_DATA_DIR=sage
start sage sage --contest week1
start ada join "$(ready sage invite)" --name Ada
until dikast registration list | grep -q Ada; do sleep 0.25; done
dikast registration list --json >out/registered.json
dikast stop
wait "$(cat sage.pid)"
