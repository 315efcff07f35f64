name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-latest
    container:
      image: node:20-bookworm
      options: --init --privileged # TestDiskFull mounts a small tmpfs
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        stages: [lint api platforms, test exhaustive race, modules, fresh published]
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the nested modules require earlier commits
      - uses: actions/setup-go@v7
        with:
          go-version-file: examples/go.work
          cache-dependency-path: "**/go.sum"
      - uses: mamba-org/setup-micromamba@v3
      - run: git config --global --add safe.directory '*'
      - run: .ci/run install ${{ matrix.stages }}

  test:
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-go@v7
        with:
          go-version-file: examples/go.work
      - run: go test ./...
        env:
          CARDVERSE_FULL_TESTS: 1
