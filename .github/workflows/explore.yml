name: All proofs

# The scheduled run and the release call this workflow.
on:
  workflow_call:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # Shards divide the files and not the shares, because the proof of the diagnosis has an aim for all shares together.
  all:
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8]
    runs-on: ubuntu-latest
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: bash .ci/run all --shard ${{ matrix.shard }}/${{ strategy.job-total }}
