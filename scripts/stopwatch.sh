#!/usr/bin/env bash
# Measures what a user waits for: the time from a key to its result on the screen of tmux, with autosave on.
# Usage: scripts/stopwatch.sh BINARY [saved] [undo] [search] [talk]
set -euo pipefail
raftscope=$(realpath "$1")
shift
tmp=$(mktemp -d)
cd "$tmp"
export LC_ALL=C.UTF-8 XDG_STATE_HOME=$tmp XDG_CACHE_HOME=$tmp XDG_CONFIG_HOME=$tmp

tmux() { command tmux -S "$tmp/socket" -f /dev/null "$@"; }
trap 'tmux kill-server; rm -rf "$tmp"' EXIT
tmux new-session -d -x 120 -y 36 "env PS1='shell> ' sh"

# await PATTERN [PAUSE] waits until the screen matches. Each look takes CPU time, so long waits have a longer pause.
await() {
  local deadline=$((SECONDS + 1200))
  until [[ $(tmux capture-pane -p) =~ $1 ]]; do
    ((SECONDS < deadline)) || { tmux capture-pane -p; echo "expected: $1"; exit 1; } >&2
    sleep "${2:-0.5}"
  done
}

# timed LABEL PATTERN KEY... prints how long the keys take to make the screen match.
timed() {
  local TIMEFORMAT="$1: %2R s"
  time {
    tmux send-keys "${@:3}"
    await "$2" 0.02
  }
} 2>&1

# enter LINE PATTERN types a line, and waits for its result.
enter() {
  tmux send-keys "$1" Enter
  await "$2"
}

# cockpit prints the ID of the main process.
cockpit() { pgrep -P "$(tmux display-message -p '#{pane_pid}')"; }

# peak prints the peak memory of the main process so far.
peak() { grep VmHWM "/proc/$(cockpit)/status"; }

# leave ends the cockpit, after printing its peak.
leave() {
  peak
  kill "$(cockpit)"
  await 'shell>$'
}

# load RATE DURATION starts a cluster, and runs it at so many writes a second.
load() {
  enter "clear; $raftscope --seed 7" 'w write'
  enter ":client rate=$1 set=1 ; advance $2 ; note loaded" 'noted at'
}

# undo_after RATE DURATION crashes a follower and undoes that, five times. It leaves three branches in the file RATExDURATION.rsc.
undo_after() {
  load "$1" "$2"
  peak
  for branch in 2 3 4 5 6; do
    enter ':crash follower' 'crashed'
    timed "undo after $2 at $1 writes a second" "paused  branch $branch of.*undid crash" u
    enter ":advance 3s ; note n$branch" 'noted at'
    ((branch != 3)) || enter ":save $1x$2.rsc" 'To continue it'
  done
  leave
}

# reopen FILE times the first frame of both commands.
reopen() {
  wc -c "$1"
  for command in replay replay replay resume resume resume; do
    timed "first frame of $command $1" 'branch 3 of 3' "clear; $raftscope $command $1" Enter
    leave
  done
}

# act_in FILE times the first command after resume, and quitting.
act_in() {
  enter "clear; $raftscope resume $1" 'branch 3 of 3'
  timed 'from then until a command has run' 'noted at' ':advance 1ms ; note awake' Enter
  enter ":save again-$1" 'To continue it'
  timed 'q after a save' 'shell>$' q
}

saved() {
  for duration in 120s 1200s; do
    undo_after 200 "$duration"
    reopen "200x$duration.rsc"
    act_in "200x$duration.rsc"
  done
}

undo() { undo_after 2000 360s; }

search() {
  "$raftscope" run --record search.rsc - <<END | tail -n 1
run until leader
client rate=200 set=1 keys=1000
advance 20s ; set order-17 open ; truncate entries=2
advance 40s ; crash leader for=3s
advance 15s ; set order-17 closed ; advance 30s
END
  for _ in 1 2 3; do
    enter "clear; $raftscope replay search.rsc" ' s  recording'
    enter ':goto 50s ; note here' 'noted at'
    timed 'a key' '2 of 2' /order-17 Enter
    timed 'its other hit' '1 of 2' n
    timed 'a word without a hit' 'No ' /zebra Enter
    leave
  done
}

# talk_after DURATION puts a note before a load, loses an acknowledged write after it, and makes a talk of both.
talk_after() {
  enter "clear; $raftscope --seed 7" 'w write'
  enter ':set first 1 wait ; note early' 'noted at'
  enter ":client rate=200 set=1 ; advance $1 ; client stop ; advance 1s ; set last 2 wait" 'set last 2 is committed'
  timed "X on an acknowledged write after $1" 'you are on branch 2' X Down Enter
  timed 'f to its removal' 'removes entry [0-9]+ on n.*done ●' f
  enter ':note late' 'noted at'
  timed 'going to the first note' 'set first 1 is committed' '('
  timed 'going to the last note' 'set last 2 is lost' ')'
  timed ':save talk.txt' 'saved, with 2 slides' ":save talk$1.txt" Enter
  leave
}

talk() {
  talk_after 10s
  talk_after 1200s
}

[ $# -gt 0 ] || set -- saved undo search talk
for part; do "$part"; done
