# The archives of a release, for a tag like v1.0.0. Publishing them is left to a maintainer.
name: release
on:
  push:
    tags: ['v*']
permissions:
  contents: read
jobs:
  archives:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the script clones this checkout, and Go takes the version from its tag
      - uses: actions/setup-go@v7
        with:
          go-version: '1.27'
      - run: scripts/release.sh
      - uses: actions/upload-artifact@v7
        with:
          name: archives
          path: dist/
          if-no-files-found: error
