title: Thousands of contestants on lines of 10 Mbit/s
question: Do they keep their leader, open the problems together, and get quick verdicts?
seeds: 1

contest: { clusterSize: 5, sessionLength: 10 min }
time: { warmUp: 3 s, duration: 20 s, patience: 3 s }
work: { submissions: 1/s, arrivals: even }
# Everyone can be dialled. Remove the last two keys to put most nodes behind routers.
network: { connections: homes, uplink: 10 Mbit/s, punching: 0 %, relayed: 0 % }

arms:
  1,000 nodes: { nodes: 1000, lobby: 30 s }
  3,000 nodes: { nodes: 3000, lobby: 80 s }

measures: [leaders, openingTime.p99, verdictLatency.p95, lobbyUpload, sageUpload, leaderUpload, contestantUpload]
