#!/usr/bin/env bash
# Measures docs/dev/figures.md and bench/reality/results.md in one run. Keep the machine quiet for about an hour.
# It needs GNU time, tmux, and 5 GB in TMPDIR. Usage: scripts/figures.sh [SECTION...]
set -euo pipefail
cd "$(dirname "$0")/.."
unset GOGC GOMEMLIMIT # they would change the memory and the speed of all that is measured
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT
raftscope=$tmp/raftscope

# measure PACKAGE BENCHMARKS [FLAG...]
measure() { go test -vet=off "$1" -run '^$' -bench "$2" -benchmem "${@:3}" | grep -E '^(Benchmark|--- FAIL|    )'; }

# timed COMMAND... prints what a command takes. The memory is the peak of its largest process.
timed() {
  env time -q -o "$tmp/took" -f '%e s, %U + %S s of CPU, %M KiB, status %x' "$@" &> /dev/null || true
  echo "${*#"$tmp"/}: $(cat "$tmp/took")"
}

build() {
  local -x GOCACHE=$tmp/go-build
  go mod download
  timed go build -o "$tmp/first" ./cmd/raftscope
  timed go test ./...
  rm -rf "$GOCACHE"
}

events() {
  measure ./sm '^BenchmarkMove(On|Off)$' -count 3
  measure ./replay '^BenchmarkTimeline$' -count 3
  printf 'run until leader\nclient rate=100\nadvance 25s\n' | "$raftscope" run --record "$tmp/long.rsc" - | tail -n 1
  (cd bench && measure . '^Benchmark(Move|OTelSpan)$' -count 3 && measure . 'Write|Read' -benchtime 1000000x -cpu 1 -count 3 -recording "$tmp/long.rsc")
}

screens() {
  measure ./tui '^Benchmark(View|Source)200x60$' -benchtime 100x
  measure ./tui '^BenchmarkRealTime$' -benchtime 20s || true # if it misses its goal, it fails with the figures
}

cluster() {
  measure ./engine/internal/cluster '^BenchmarkWorld$' -benchtime 11x
  measure ./engine/internal/cluster '^BenchmarkAppState$' -benchtime 5x
  measure ./engine '^BenchmarkLoadedCluster$' -benchtime 5x
}

cockpit() { scripts/stopwatch.sh "$raftscope"; }

search() {
  go test -vet=off ./internal/sidejobs/explore/random -run '^TestMutants$' -v -timeout 0 -mutants 2 -harmful
  go test -vet=off ./internal/sidejobs/explore/random -run '^TestMutants$' -v -timeout 0 -mutants old-term -first 777 -seeds 10
  # These seeds only count while the detectors have not been improved with them.
  go test -vet=off ./internal/sidejobs/explore/random -run '^TestYield$' -v -timeout 0 -first 51000 -seeds 16
}

long() {
  local -x XDG_CACHE_HOME=$tmp/cache
  printf 'run until leader\nclient rate=2000 set=1\nadvance 90s\n' > "$tmp/10m.txt"
  sed s/90s/900s/ "$tmp/10m.txt" > "$tmp/100m.txt"
  for events in 10m 100m; do
    timed "$raftscope" run --record "$tmp/$events.rsc" "$tmp/$events.txt"
  done
  wc -c "$tmp"/{10m,100m}.rsc
  for command in tree slow check; do
    timed "$raftscope" "$command" "$tmp/10m.rsc"
    timed "$raftscope" "$command" "$tmp/100m.rsc"
  done
}

# With fsync, the disk's noise hides the recorder's cost.
recording() { go run -C bench ./cost -run NoSync -time 150s; }

reality() {
  go run -C bench ./reality -runs 5 > "$tmp/results.md"
  cp "$tmp/results.md" bench/reality/results.md
  grep 'workloads give' bench/reality/results.md
}

go version
go build -o "$raftscope" ./cmd/raftscope
[ $# -gt 0 ] || set -- build screens cluster cockpit long events recording search reality
for section; do
  printf '\n== %s (%d s so far)\n' "$section" "$SECONDS"
  "$section"
done
