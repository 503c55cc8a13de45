#!/usr/bin/env bash
# Lists what a release for $GOOS and $GOARCH has in third_party: the licenses of Go
# and of each linked module, and all of raft, whose checksum the source view verifies.
# Each line has a directory in third_party, and the path of a file that goes there.
set -euo pipefail
cd "$(dirname "$0")/.."

# Usage: list NAME DIRECTORY [OPTION OF FIND ...]
list() {
  local name=$1 dir=$2 wanted='/(licen[cs]e|copying|copyright|notice|patents)[^/]*$'
  [ "$name" != github.com/hashicorp/raft ] || wanted=.
  (cd "$dir" && find . "${@:3}" -type f) | grep -iE "$wanted" | LC_ALL=C sort | while read -r file; do
    path=$name${file#.}
    echo "${path%/*} $dir${file#.}"
  done || { echo "found no license of $name in $dir" >&2; exit 1; }
}

list go "$(go env GOROOT)" -maxdepth 1
go list -buildvcs=false -deps -f '{{with .Module}}{{if not .Main}}{{.Path}} {{.Dir}}{{end}}{{end}}' ./cmd/raftscope |
  LC_ALL=C sort -u | while read -r module dir; do list "$module" "$dir"; done
