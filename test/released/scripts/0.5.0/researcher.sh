# Runs a small study twice into one folder, and repeats one of its runs.
cat >study.yaml <<'END'
title: Cluster sizes
seeds: 1
contest: { nodes: 6, clusterSize: [3, 5] }
time: { warmUp: 5 s, duration: 20 s }
END
dikast sim check study.yaml --json >out/check.json
dikast sim run study.yaml --out results --jobs 1 --json >out/run.json
dikast sim run study.yaml --out results --jobs 1 --fresh
cp results/{manifest.json,runs.csv,report.html} out
dikast sim rerun results/manifest.json --run 1 --submissions out/times.csv --json >out/rerun.json
echo 'seedz: 1' >typo.yaml
refused typo dikast sim check typo.yaml --json
