title: How many contestants can my line carry?
question: Up to which size does a round on home connections start fairly and judge quickly, on the organizer's line?
seeds: 3

contest:
  nodes: [30, 100, 300]
  clusterSize: 5
  sessionLength: 10 min

time:
  lobby: 60 s # everyone arrives in the last minute
  warmUp: 10 s
  duration: 10 s
  patience: 10 s

work:
  submissions: 1/s
  arrivals: even

network:
  connections: homes
  sageUplink: [1 Mbit/s, 10 Mbit/s] # put your own upload here

measures: [openingTime.p99, verdictLatency.p95, unjudged, lobbyUpload, sageUpload, leaderUpload, contestantUpload]

plot:
  - { x: nodes, y: openingTime.p99, lines: sageUplink, logX: yes, logY: yes }
  - { x: nodes, y: verdictLatency.p95, lines: sageUplink, logX: yes }
  - { x: nodes, y: lobbyUpload, lines: sageUplink, logX: yes }
