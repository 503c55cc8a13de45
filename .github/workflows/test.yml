# What every change must pass.
name: test
on: [push, pull_request]
permissions:
  contents: read
jobs:
  linux:
    runs-on: ubuntu-latest
    timeout-minutes: 120 # it only ends a hang. With cold caches on two shared processors, .ci/run can take 70 minutes
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-go@v7
        with:
          go-version: '1.27'
      - run: sudo apt-get update && sudo apt-get install -y tmux
      - run: .ci/run

  # The README's commands, on the real systems that .ci/systems only emulates.
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-go@v7
        with:
          go-version: '1.27'
      - run: go install ./cmd/raftscope
      - run: raftscope version
      - run: raftscope run --verify 20 testdata/systems/busy.txt
      - run: go test ./...
