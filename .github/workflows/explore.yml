name: Explore

# The scheduled run calls this workflow.
on:
  workflow_call:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  explore:
    runs-on: ubuntu-latest
    timeout-minutes: 75
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: bash .ci/run explore --minutes 45
      - name: Print the new regression cases
        if: failure()
        run: git diff test/explore/regressions.jsonl
