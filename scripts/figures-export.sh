#!/usr/bin/env bash
# Measures each export format with one million events, for docs/figures.md. It needs GNU time.
set -euo pipefail
cd "$(dirname "$0")/.."
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT
go build -o "$tmp/raftscope" ./cmd/raftscope
cd "$tmp"

for length in "${@:-30s}"; do # 160s gives five million
  ./raftscope run --force --record run.rsc - <<END | tail -n 1
cluster nodes=3 SnapshotInterval=10s
run until leader
client rate=300
client rate=300
advance 2s
crash n2
advance 3s
start n2
advance $length
END
  for output in perfetto:out otlp:out otlp:out.json parquet:out csv:out ndjson:out html:out; do
    env time -o took -f '%e %M' ./raftscope export run.rsc --to "${output%:*}" -o "${output#*:}" &> /dev/null
    echo "$output $(du -sb out* | cut -f 1) $(cat took)" |
      awk '{ printf "%-14s %7.1f MB %5.1f s %6.1f MB/s %5.0f MB of memory\n", $1, $2 / 1e6, $3, $2 / 1e6 / $3, $4 * 1024 / 1e6 }'
    rm -r out*
  done
done
