#!/usr/bin/env bash
# Measures docs/figures.md and bench/reality/results.md in one run. Keep the machine quiet meanwhile.
# It needs GNU time, and 3 GB in TMPDIR. Usage: scripts/figures.sh [SECTION...]
set -euo pipefail
cd "$(dirname "$0")/.."
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT
raftscope=$tmp/raftscope
baseline=${BASELINE:-$tmp/baseline} # a binary of b6274385

# measure PACKAGE BENCHMARKS [FLAG...]
measure() { go test -vet=off "$1" -run '^$' -bench "$2" -benchmem "${@:3}" | grep '^Benchmark'; }

# compare ARG... times a command of the baseline, and of this build.
compare() {
  if [ ! -x "$baseline" ]; then
    git archive --prefix=released/ b6274385 | tar -x -C "$tmp"
    go -C "$tmp/released" build -o "$baseline" ./cmd/raftscope
  fi
  for program in "$baseline" "$raftscope"; do
    env time -o "$tmp/took" -f '%e s, %U s of CPU, %M KiB' "$program" "$@" &> /dev/null
    echo "${program##*/} ${*##*/}: $(cat "$tmp/took")"
  done
}

events() {
  measure ./sm '^BenchmarkMove(On|Off)$'
  measure ./replay '^BenchmarkTimeline$'
  printf 'run until leader\nclient rate=100\nadvance 25s\n' | "$raftscope" run --record "$tmp/long.rsc" - | tail -n 1
  (cd bench && measure . '^Benchmark(Move|OTelSpan)$' && measure . 'Write|Read' -benchtime 1000000x -cpu 1 -recording "$tmp/long.rsc")
}

screens() {
  measure ./tui '^Benchmark(View|Source)200x60$' -benchtime 100x
  measure ./tui '^BenchmarkRealTime$' -benchtime 10s
}

cluster() {
  measure ./engine/internal/cluster '^BenchmarkWorld$' -benchtime 11x
  measure ./engine/internal/cluster '^BenchmarkApp(State)?$' -benchtime 1x
  "$raftscope" run --verify 100 --pause 1ms stress | tail -n 1
}

travel() {
  measure ./engine '^BenchmarkStepBack$/./100000/repeat' -benchtime 11x -events 100000
  measure ./engine '^BenchmarkStepBack$/./100000/checkpoints' -benchtime 21x -events 100000
  measure ./engine '^BenchmarkLook$/./100000' -benchtime 21x -events 100000
}

files() {
  measure ./internal/incident/store '^BenchmarkRead$' -benchtime 3x -entries 200000
  measure ./internal/incident/serverlog '^BenchmarkRead$' -benchtime 1x -log-mib "${LOG_MIB:-256}" -log-dir "$tmp" > /dev/null
  compare open --text "$tmp/one-percent.log"
  compare open --text "$tmp/only-raft.log"
  measure ./internal/dqlite '^BenchmarkImport$' -benchtime 1x -mb "${TRACE_MB:-200}" -traces "$tmp" > /dev/null
  compare import dqlite "$tmp"/*.trace --force -o "$tmp/imported.rsc"
}

search() {
  go test -vet=off ./internal/hunt/random -run Yield -v -first 401 -seeds 1
  go test -vet=off ./internal/hunt/random -run Yield -v -first 401 -seeds 1 -blind
}

exports() { scripts/figures-export.sh; }
recording() { go run -C bench ./cost -run bolt -time 1m; }

reality() {
  go run -C bench ./reality -runs 4 > "$tmp/results.md"
  cp "$tmp/results.md" bench/reality/results.md
  grep 'workloads give' bench/reality/results.md
}

go version
go build -o "$raftscope" ./cmd/raftscope
[ $# -gt 0 ] || set -- events screens cluster travel files search exports recording reality
for section; do
  printf '\n== %s (%d s so far)\n' "$section" "$SECONDS"
  "$section"
done
