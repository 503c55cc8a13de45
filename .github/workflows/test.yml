# The README's commands, on the real systems that .ci/systems only emulates.
name: test
on: [push, pull_request]
permissions:
  contents: read
jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-go@v5
        with:
          go-version: '1.26'
      - run: go install ./cmd/raftscope
      - run: raftscope version
      - run: raftscope run --verify 20 testdata/systems/busy.txt
      - run: go test ./...
