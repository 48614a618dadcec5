# Runs `.ci/full` every night, and for each version tag through release.yml. Each step gets a machine of its own.
name: full

on:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      steps: ${{ steps.list.outputs.steps }}
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      # Every job begins with `install` and `compile`, so these steps need no jobs of their own.
      - id: list
        shell: bash
        run: |
          steps="$(.ci/full --list | jq -Rnc '[inputs] - ["install", "compile"]')"
          echo "steps=$steps" >> "$GITHUB_OUTPUT"

  step:
    needs: list
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        step: ${{ fromJSON(needs.list.outputs.steps) }}
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
          # The `upgrade` step builds an earlier release from the history.
          fetch-depth: 0
      - uses: actions/setup-node@6044e13b5dc448c55e2357c09f80417699197238 # v6.2.0
        with:
          node-version-file: .node-version
          cache: npm
      - if: matrix.step == 'prove'
        uses: actions/setup-python@a309ff8b426b58ec0e2a45f0f869d46889d02405 # v6.2.0
        with:
          python-version-file: .python-version
      - run: sudo apt-get update && sudo apt-get install -y haproxy lego pebble
      - run: .ci/full install compile "$STEP"
        env:
          STEP: ${{ matrix.step }}
