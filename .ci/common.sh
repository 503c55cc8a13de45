# What .ci/run and .ci/long have in common. They source it in the root of the repository.

# The compiler and the linker are faster if they collect garbage less often.
export GOGC=400
# Otherwise the process of each cluster waits a second before it ends.
export GORACE=atexit_sleep_ms=0

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
raftscope=$work/raftscope

step() { printf '\n== %s (%d s so far)\n' "$*" "$SECONDS"; }

# build makes $raftscope.
build() { [ -x "$raftscope" ] || go build -o "$raftscope" ./cmd/raftscope; }

# test_race is go test with the race detector. It compiles faster without debug information.
test_race() { go test -race -vet=off -gcflags=all=-dwarf=false "$@"; }

# check_leftovers fails if $raftscope still runs. It ends those processes, so that no later check fails because of them.
check_leftovers() {
  if pkill -KILL -f "$raftscope"; then
    echo "a process of raftscope is still running"
    return 1
  fi
}
