# Measures each role's upload on home connections.
cat >study.yaml <<'END'
seeds: 1
contest: { nodes: 6 }
time: { lobby: 20 s, warmUp: 10 s, duration: 10 s }
network: { connections: homes, sageUplink: 10 Mbit/s }
measures: [openingTime.p99, lobbyUpload, sageUpload, leaderUpload, contestantUpload]
END
dikast sim run study.yaml --out results --jobs 1 --json |
  jq -c 'select(.type == "run").values | with_entries(select(.key | test("^openingTime|Upload$")))' >out/run.json
cp results/runs.csv out
