# Tries the platforms other than Linux x64 that CONTRIBUTING.md lists. They are untested, so a release does not wait for
# this workflow.
name: platforms

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # Anvil is removed first, because neither `npm start` nor `npm test` may depend on it.
  platforms:
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04-arm, macos-15, windows-2025]
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - uses: actions/setup-node@6044e13b5dc448c55e2357c09f80417699197238 # v6.2.0
        with:
          node-version-file: .node-version
          cache: npm
      - run: npm ci
      - run: rm -rf node_modules/@foundry-rs node_modules/.bin/anvil*
      - run: npm start -- --once
      # PostgreSQL does not start for an administrator, such as this runner's user, and Windows has no SIGTERM.
      - if: runner.os != 'Windows'
        run: npm test
