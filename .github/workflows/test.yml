name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
  schedule:
    - cron: '0 5 * * *'

permissions:
  contents: read

# A new Node.js release must not fail the build of a commit, so only the nightly run uses the latest.
env:
  NEWEST_NODE: ${{ github.event_name == 'schedule' && 'latest' || '26' }}

# The Linux jobs are the steps of .ci/run. Each installs the dependencies, the editors and the shells itself.
jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: ${{ env.NEWEST_NODE }}
      - uses: mamba-org/setup-micromamba@v2
      - run: bash .ci/run check
      - run: bash .ci/run test
      - run: bash .ci/run smoke

  proofs:
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: ${{ env.NEWEST_NODE }}
      - uses: mamba-org/setup-micromamba@v2
      - run: bash .ci/run proofs --shard ${{ matrix.shard }}/${{ strategy.job-total }} $SELECTION
        env:
          # The nightly run and a tag run all proofs.
          SELECTION: ${{ github.event_name != 'schedule' && github.ref_type != 'tag' && '--tags-filter=!nightly' || '' }}

  explore:
    if: github.event_name == 'schedule'
    uses: ./.github/workflows/explore.yml

  next-year:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: sudo apt-get update && sudo apt-get install -y faketime
      # The registry's certificate may not be valid in a year.
      - run: npm ci
      # faketime does not shift the times of processes and new files, which two tests compare with the clock.
      - run: faketime -m --exclude-monotonic -f +365d npm test -- -t '^(?!asks the real ps|two runs share the items)'

  control-plane:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v2
      - run: npm run control-plane

  platforms:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: npm test
      # On Windows, the test runs every command through PowerShell. It edits with the vim of macOS or of Git for Windows.
      - run: npm run smoke
        if: ${{ !cancelled() }}
      - name: Run the smoke test with Homebrew's Node.js
        if: ${{ !cancelled() && runner.os == 'macOS' }}
        run: |
          brew install node@26
          PATH="$(brew --prefix node@26)/bin:$PATH" npm run smoke
      - name: Run the smoke test with the native Vim for Windows
        if: ${{ !cancelled() && runner.os == 'Windows' }}
        shell: pwsh
        run: |
          choco install vim --yes --no-progress --params "'/InstallDir:C:\tools'"
          $vim = Get-ChildItem C:\tools\vim -Recurse -Filter vim.exe | Select-Object -First 1
          npm.cmd run smoke -- --vim $vim.DirectoryName
