title: The contest of bench/peak.ts, simulated
question: Do five simulated nodes have the throughput and latency of five real processes?
seeds: 3

contest: { nodes: 5, clusterSize: 3, sessionLength: 60 min }
time: { warmUp: 8 s, duration: 3 s }
work: { submissions: [100/s, 270/s, 467/s], arrivals: even, evaluation: 1 ms, accepted: 100 % }
network: { latency: 0.2 ms }
machines: { messageCost: measured, slots: 16 }
protocol: { submissionBurst: 100000 }

measures: [throughput, verdictLatency.p50, leaderProcessor]
