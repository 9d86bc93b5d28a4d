# Tests the protocol in worlds with guests, in which the organizer's laptop is closed for a while.
dikast sim test --worlds closed-laptop --seeds 1 --no-shrink --json | jq -c 'del(.sometimes, .faults)' >out/test.json
