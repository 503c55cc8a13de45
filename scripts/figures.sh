#!/usr/bin/env bash
# Measures docs/dev/figures.md and bench/reality/results.md in one run. Keep the machine quiet for about 75 minutes.
# It needs GNU time, tmux, and 5 GB in TMPDIR. Usage: scripts/figures.sh [SECTION...]
set -euo pipefail
cd "$(dirname "$0")/.."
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

# once ARG... times a command of raftscope.
once() {
  rm -rf "$tmp"/out*
  timed "$raftscope" "$@"
}

thrice() {
  for _ in 1 2 3; do once "$@"; done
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
  "$raftscope" run --verify 100 --pause 1ms stress | tail -n 1
}

travel() {
  measure ./engine '^BenchmarkStepBack$/./100000/repeat' -benchtime 11x -events 100000
  measure ./engine '^BenchmarkStepBack$/./100000/checkpoints' -benchtime 21x -events 100000
  measure ./engine '^BenchmarkLook$/./100000' -benchtime 21x -events 100000
}

cockpit() {
  scripts/stopwatch.sh "$raftscope"
  measure ./internal/debugger '^BenchmarkTravel$/^10x300s' -benchtime 1x
}

disks() {
  measure ./engine/internal/cluster NoSync -count 3
  measure ./internal/explain/pages . -cpu 1
}

files() {
  measure ./internal/stores/store '^BenchmarkRead$' -benchtime 3x -entries 200000
  go test -vet=off ./internal/sidejobs/incident/serverlog -run '^$' -bench '^BenchmarkRead$' -log-mib 256 -log-dir "$tmp" > /dev/null
  for log in one-percent only-raft seven-servers; do
    once open --text "$tmp/$log.log"
    rm "$tmp/$log.log"
  done
  measure ./internal/sidejobs/dqlite '^BenchmarkImport$' -benchtime 1x -mb 100 -traces "$tmp" > /dev/null
  thrice import dqlite "$tmp"/*.trace -o "$tmp/out.rsc"
}

search() {
  go test -vet=off ./internal/sidejobs/explore/random -run '^TestMutants$' -v -timeout 0 -mutants 2 -harmful
  go test -vet=off ./internal/sidejobs/explore/random -run '^TestMutants$' -v -timeout 0 -mutants old-term -first 777 -seeds 10
  # These seeds only count while the detectors have not been improved with them.
  go test -vet=off ./internal/sidejobs/explore/random -run '^TestYield$' -v -timeout 0 -first 51000 -seeds 16
}

exports() {
  "$raftscope" run --record "$tmp/million.rsc" - <<END | tail -n 1
cluster nodes=3 SnapshotInterval=10s
run until leader
client rate=300 ; client rate=300
advance 2s ; crash n2 ; advance 3s ; start n2 ; advance 30s
END
  wc -c < "$tmp/million.rsc"
  thrice slow "$tmp/million.rsc"
  for format in perfetto otlp parquet csv ndjson html; do
    thrice export "$tmp/million.rsc" --to "$format" -o "$tmp/out"
    du -cb "$tmp"/out* | tail -n 1
  done
}

long() {
  local -x XDG_CACHE_HOME=$tmp/cache
  printf 'run until leader\nclient rate=2000 set=1\nadvance 90s\n' > "$tmp/10m.txt"
  sed s/90s/900s/ "$tmp/10m.txt" > "$tmp/100m.txt"
  for events in 10m 100m; do
    once run --record "$tmp/$events.rsc" "$tmp/$events.txt"
  done
  wc -c "$tmp"/{10m,100m}.rsc
  for command in tree slow check; do
    once "$command" "$tmp/10m.rsc"
    once "$command" "$tmp/100m.rsc"
  done
}

# The later a follower restarts, the more entries stay open in the keyframes.
restart() {
  local -x XDG_CACHE_HOME=$tmp/cache
  "$raftscope" run --record "$tmp/restart.rsc" - <<END | tail -n 1
cluster leader=n1
run until leader
client rate=1500 set=1
advance 58s ; crash n3 ; advance 2s ; start n3 ; advance 15s
END
  thrice tree "$tmp/restart.rsc" exec@80000
  thrice tree "$tmp/restart.rsc" exec@93000
}

whatif() {
  local cluster='cluster leader=n1 bandwidth=10Gbit disk-rate=1GB/s rpc-timeout=10s TrailingLogs=10'
  echo "$cluster ; run until leader ; write n1 set a 1 size=15MB x1000 wait" > "$tmp/entries.txt"
  echo "$cluster snapshot-size=10GB ; run until leader ; stop n3 ; write n1 set a 1 x100 wait ; snapshot n1 wait ; restart n3 ; advance 1m" > "$tmp/snapshot.txt"
  once run "$tmp/entries.txt"
  once run "$tmp/snapshot.txt"
  thrice run wide-network --seeds 20 --with '' --with inflight=2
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
[ $# -gt 0 ] || set -- build screens cluster disks cockpit travel long restart events recording search exports files whatif reality
for section; do
  printf '\n== %s (%d s so far)\n' "$section" "$SECONDS"
  "$section"
done
