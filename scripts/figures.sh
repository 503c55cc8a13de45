#!/usr/bin/env bash
# Measures the first table of docs/figures.md, in one run of about thirteen minutes. Keep the machine quiet meanwhile.
set -euo pipefail
cd "$(dirname "$0")/.."
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT

# measure PACKAGE BENCHMARKS [FLAG...]
measure() { go test "$1" -timeout 20m -run '^$' -bench "$2" -benchmem "${@:3}" | grep '^Benchmark'; }

go version
(cd bench && measure . '^Benchmark(Move|OTelSpan|OTelSpanSimple)$' -count 3)
measure ./sm '^BenchmarkMove(On|Off)$' -count 3
measure ./recorder '^Benchmark(Encode|FileTake)$' -count 3
measure ./replay/frames '^BenchmarkFile$' -count 3 -recording-events 10000000
measure ./replay '^Benchmark(Timeline|Cursor)$' -count 3
measure ./internal/draw '^BenchmarkPictures$' -benchtime 10x
measure ./tui '^BenchmarkView200x60$' -benchtime 300x
measure ./tui '^BenchmarkLive200x60$' -benchtime 5x
measure ./tui '^BenchmarkRealTime$' -benchtime 30s
measure ./engine/internal/cluster '^BenchmarkWorld$' -benchtime 61x
measure ./engine '^BenchmarkStepBack$' -benchtime 21x -events 100000
measure ./internal/incident/store '^BenchmarkRead$' -benchtime 5x -entries 200000

(cd bench && go run ./cost)
scripts/figures-export.sh

go build -o "$tmp/raftscope" ./cmd/raftscope
"$tmp/raftscope" run --record "$tmp/stress.rsc" stress > /dev/null
"$tmp/raftscope" info "$tmp/stress.rsc"
for scenario in stress snapshot-install message-faults; do
  "$tmp/raftscope" run --verify 1000 --pause 1ms "$scenario" | tail -n 1 &
done
wait
