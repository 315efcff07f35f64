name: Scheduled

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:
    inputs:
      time:
        description: Fuzzing time for each target
        default: 5m

permissions:
  contents: read

jobs:
  fuzz:
    runs-on: ubuntu-latest
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        # Together, these must cover every line of ".ci/run fuzz -list".
        directories: [cards/..., core7/..., president/..., ai/... examples/...]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-go@v7
        with:
          go-version-file: examples/go.work
          cache: false
      # Each run continues from the inputs that earlier runs generated.
      - uses: actions/cache@v5
        with:
          path: ~/.cache/go-build/fuzz
          key: fuzz-${{ strategy.job-index }}-${{ github.run_id }}
          restore-keys: fuzz-${{ strategy.job-index }}-
      - run: .ci/run fuzz ${{ matrix.directories }}
        env:
          FUZZTIME: ${{ inputs.time || '5m' }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: corpus-${{ strategy.job-index }}
          path: "**/testdata/fuzz/"

  operator:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-go@v7
        with:
          go-version-file: examples/go.work
          cache-dependency-path: "**/go.sum"
      - run: .ci/run operator
        env:
          OPERATOR_SEED: ${{ github.run_number }}00

  portability:
    runs-on: ubuntu-latest
    container:
      image: node:20-bookworm
      options: --init --privileged --shm-size 1g # for the browsers' sandboxes and shared memory
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-go@v7
        with:
          go-version-file: examples/go.work
          cache-dependency-path: "**/go.sum"
      - uses: mamba-org/setup-micromamba@v3
      - run: git config --global --add safe.directory '*' && .ci/run portability
        env:
          HOME: /root # Firefox refuses to run as root in a home directory that another user owns
