# What the newcomer of newcomer.long.test.ts does between the README's commands. It runs in its own process namespace.
set -eu
exec 2>&1
# At a low priority, the other tests would starve the evaluator.
export DIKAST_PRIORITY=normal

# Put before a command, this runs it as the contestant, who has her own data directory. She has no one to judge.
mkdir -p ~/ada
ln -s ~/ada /tmp/ada
ADA="env DIKAST_DATA_DIR=/tmp/ada/data DIKAST_WARM_UP=off"
terminals=

# await PATTERN COMMAND…: repeats the command until its output matches.
await() {
  pattern=$1
  shift
  for _ in $(seq 180); do
    if "$@" 2>&1 | grep -Eaq "$pattern"; then return; fi
    sleep 1
  done
  echo "no $pattern in the output of $*:" >&2
  "$@" >&2
  exit 1
}

# terminal NAME PATTERN COMMAND…: leaves the command running, once it has printed the pattern.
terminal() {
  log=/tmp/$1.log pattern=$2
  shift 2
  "$@" >"$log" 2>&1 &
  terminals="$! $terminals"
  await "$pattern" cat "$log"
}

close_terminals() {
  for pid in $terminals; do
    kill "$pid"
    # On a busy machine, a node gives up stopping in order after five seconds, and exits with 1.
    wait "$pid" || [ $? = 1 ]
  done
  cat /tmp/*.log
}

invite() { grep -Eo "dikast://[^ '\"]+" /tmp/sage.log | head -n 1; }

# on_screen PATTERN COMMAND: runs a full-screen command until it shows the pattern, and quits it.
on_screen() {
  { await "$1" cat /tmp/screen && while printf q 2>/dev/null; do sleep 1; done; } |
    TERM=xterm timeout --foreground 200 script --quiet --return --command "stty cols 100 rows 30; $2" /dev/null >/tmp/screen
}

other_processes() { ps -e -o comm,args --no-headers | grep -Ev '^(bwrap|sh|ps|grep) ' || echo none; }
nothing_is_left() { await '^none$' other_processes; }
