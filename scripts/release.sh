#!/usr/bin/env bash
# Builds the archives of a release from the last commit, into dist/. The same
# commit gives the same bytes if Go and Git have the same versions.
# An archive has the program and all of the source, which adds 4 MB. The manual
# links to the source, and recording your own servers needs it for a replace line.
# Its directory third_party has raft's source, and the licenses of what is linked.
# Usage: scripts/release.sh [OS/ARCH ...], for example linux/amd64. Default: all.
#
# To give the module a public path first:
#
#   export NEW=example.com/you/raftscope
#   git ls-files '*.go' | xargs perl -pi -e 's{"raftscope(?=/|"$)}{"$ENV{NEW}}g'
#   git ls-files '*go.mod' | xargs perl -pi -e 's{\braftscope\b}{$ENV{NEW}}'
#   go build ./...
#
# Package engine/internal/runtimeseed/early must be initialized before sync, and Go orders
# packages by path. So choose a path that sorts before sync. TestEarlyComesFirst checks that.
set -euo pipefail
cd "$(dirname "$0")/.."
[ $# -gt 0 ] || set -- linux/amd64 linux/arm64 darwin/amd64 darwin/arm64 windows/amd64 windows/arm64

dist=$PWD/dist
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
git clone --quiet . "$work/source" # a clean copy, from which Go takes the commit and its tag
cd "$work/source"

export CGO_ENABLED=0 GOFLAGS=-trimpath GOWORK=off TZ=UTC
build() { go build -o "$1" ./cmd/raftscope; } # not stripped: raftscope debug needs DWARF

build "$work/raftscope"
version=$("$work/raftscope" --version | sed -n '1s/^raftscope //p') # like 0.5.0, or 0.5.0+COMMIT without that tag
"$work/raftscope" help --man > "$work/raftscope.1"
mkdir "$work/completions"
"$work/raftscope" completion bash > "$work/completions/raftscope.bash"
"$work/raftscope" completion zsh > "$work/completions/_raftscope"
"$work/raftscope" completion fish > "$work/completions/raftscope.fish"
"$work/raftscope" completion powershell > "$work/completions/raftscope.ps1"
completions=("$work"/completions/*)

rm -rf "$dist"
mkdir "$dist"
for target; do
  export GOOS=${target%/*} GOARCH=${target#*/}
  name=raftscope_${version}_${GOOS}_$GOARCH
  program=$work/raftscope format=tar.gz
  [ "$GOOS" != windows ] || program=$work/raftscope.exe format=zip
  build "$program"
  scripts/third-party.sh > "$work/files"
  others=()
  while read -r folder file; do
    others+=(--prefix="$name/third_party/$folder/" --add-file="$file")
  done < "$work/files"
  go version -m "$program" | awk 'NR == 1 { print "go", $NF } $1 == "dep" { print $2, $3 }' > "$work/versions.txt"
  git -c tar.umask=0022 archive --format="$format" --output="$dist/$name.$format" \
    "${others[@]}" --prefix="$name/third_party/" --add-file="$work/versions.txt" \
    --prefix="$name/completions/" "${completions[@]/#/--add-file=}" \
    --prefix="$name/" --add-file="$program" --add-file="$work/raftscope.1" HEAD
  echo "dist/$name.$format"
done
cd "$dist"
sha256sum raftscope_* > SHA256SUMS
