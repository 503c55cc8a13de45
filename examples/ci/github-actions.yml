# Explores other seeds every night. It fails if something is new, and keeps the scenarios.
# The zeros after the run's number keep the nights apart, because 200 hours take 400 seeds.
name: explore
on:
  schedule:
    - cron: "0 2 * * *"
jobs:
  explore:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        shard: [0, 1, 2, 3]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-go@v7
        with: {go-version-file: go.mod}
      - run: go install ./cmd/raftscope
      - run: raftscope explore 200h --seed ${{ github.run_number }}000 --shard ${{ matrix.shard }}/4 --out shard-${{ matrix.shard }}
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: shard-${{ matrix.shard }}
          path: shard-${{ matrix.shard }}
  merge:
    needs: explore
    if: always()
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-go@v7
        with: {go-version-file: go.mod}
      - run: go install ./cmd/raftscope
      - uses: actions/download-artifact@v8
        with: {pattern: shard-*, path: shards}
      - run: raftscope explore --merge shards/* --out results
      - uses: actions/upload-artifact@v7
        if: always()
        with: {name: results, path: results}
