# Each part of .ci/long, including the shards of the full tier, as a job of its own.
name: long
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  list:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    outputs:
      parts: ${{ steps.list.outputs.parts }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-go@v7
        with:
          go-version: '1.27'
      - id: list
        shell: bash # with pipefail
        run: |
          parts=$(.ci/long --list | jq --raw-input . | jq --slurp --compact-output .)
          echo "parts=$parts" >> "$GITHUB_OUTPUT"

  part:
    needs: list
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.list.outputs.parts) }}
    runs-on: ubuntu-latest
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the part migration builds release 1.1.0
      - uses: actions/setup-go@v7
        with:
          go-version: '1.27'
      - if: matrix.part == 'products' || matrix.part == 'readback'
        uses: mamba-org/setup-micromamba@v3
      - if: matrix.part == 'products'
        run: |
          micromamba create --yes --prefix "$RUNNER_TEMP/products" --channel conda-forge nomad vault
          echo "$RUNNER_TEMP/products/bin" >> "$GITHUB_PATH"
      # As root, a part installs the packages that it needs. Git then has to trust a checkout of another user.
      - env:
          PART: ${{ matrix.part }}
        run: |
          sudo git config --system safe.directory "$PWD"
          sudo git config --system --add safe.directory "$PWD/.git"
          sudo --preserve-env env "PATH=$PATH" .ci/long "$PART"
