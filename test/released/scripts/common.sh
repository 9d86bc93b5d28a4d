# What every recorded script begins with. A script runs in an empty folder, and leaves what is compared in out/.
set -eEuo pipefail
trap 'echo "line $LINENO failed: $BASH_COMMAND" >&2' ERR
trap 'kill $(jobs -p) 2>/dev/null || true; wait' EXIT
mkdir out

# await FILE PATTERN: waits until a node has printed that.
await() { until grep -Eq "$2" "$1"; do sleep 0.25; done; }

# start NAME COMMAND…: runs a node in the data directory NAME, and writes its events to NAME.log.
start() {
  : >"$1.log"
  dikast "${@:2}" --data-dir "$1" --json --no-open >>"$1.log" 2>&1 &
  echo $! >"$1.pid"
  await "$1.log" '"type":"ready"'
}

# stop NAME: stops that node, and waits until it has exited.
stop() {
  dikast stop --data-dir "$1" --json >"out/stop-$1.json"
  wait "$(cat "$1.pid")"
}

# ready NAME FIELD: prints a field of that node's first event.
ready() { grep '"type":"ready"' "$1.log" | jq -r ".$2"; }

# refused NAME COMMAND…: records the exit code of a command that must fail.
refused() {
  local code=0
  "${@:2}" >"out/$1.json" || code=$?
  echo "$code $(jq -r 'select(.type == "error").code' "out/$1.json")" >"out/$1.txt"
}

# contest [SETTING…]: writes a contest with one problem to week1/, and two solutions for the fake sandbox.
contest() {
  mkdir -p week1/sum/{data/sample,data/secret,problem_statement}
  printf '%s\n' 'name: Week 1' 'duration: 1:00:00' 'problems: [sum]' 'languages: [python3]' "$@" >week1/contest.yaml
  printf 'name: Sum\nlimits:\n  time_limit: 1\n' >week1/sum/problem.yaml
  printf '\\problemname{Sum}\nAdd $a$ and $b$.\n' >week1/sum/problem_statement/problem.en.tex
  echo 1 2 >week1/sum/data/sample/1.in
  echo 3 >week1/sum/data/sample/1.ans
  echo 20 22 >week1/sum/data/secret/1.in
  echo 42 >week1/sum/data/secret/1.ans
  echo '# @FAKE@ sum' >right.py
  echo '# It prints nothing.' >wrong.py
}
