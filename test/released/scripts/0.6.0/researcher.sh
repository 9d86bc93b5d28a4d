# Copies a bundled study, and runs a small one whose report it reads.
dikast sim new elections.yaml --from elections --json >out/new.json
cat >study.yaml <<'END'
seeds: 1
contest: { nodes: 6 }
time: { warmUp: 5 s, duration: 20 s }
measures: [verdictLatency.p50, wrongVerdicts, evaluations]
END
dikast sim run study.yaml --out results --jobs 1
dikast sim report study.yaml --out results --json >out/report.json
cp results/runs.csv out
