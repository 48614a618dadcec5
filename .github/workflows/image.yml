# Builds the container images, runs a local network from them, and scans them and the npm packages for vulnerabilities.
name: image

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    # New advisories appear even if the code does not change.
    - cron: "43 4 * * 1"
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  start:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - uses: actions/setup-node@6044e13b5dc448c55e2357c09f80417699197238 # v6.2.0
        with:
          node-version-file: .node-version
          cache: npm
      - run: npm ci
      - run: docker build --tag cos-gamenet --build-arg SOURCE_COMMIT="$GITHUB_SHA" .
      - run: docker build --tag cos-gamenet-proxy --target proxy .
      - name: Run the entry points as the images' own user
        run: |
          docker run --rm cos-gamenet --help
          docker run --rm cos-gamenet-proxy proxy --help
          docker run --rm --entrypoint haproxy cos-gamenet-proxy -v
      - name: Run four relayers and a site from the image, and check one round of traffic
        run: |
          export CONTAINER_NODE="docker run --rm --init --network host --read-only --tmpfs /tmp --cap-drop ALL
            --user $(id -u) --volume $PWD/.data:$PWD/.data --entrypoint node cos-gamenet"
          npm start -- --once
      - name: Check the Compose files and the monitoring configuration with the versions that they pin
        env:
          POSTGRES_PASSWORD: unused
          GRAFANA_PASSWORD: unused
        run: |
          cp ops/alertmanager/alertmanager.example.yml alertmanager.yml
          docker compose --file compose.site.yaml config --quiet
          docker compose --file compose.site.yaml --file compose.machines.yaml config --quiet
          docker compose run --rm --entrypoint amtool alertmanager check-config /etc/alertmanager/alertmanager.yml
          docker compose run --rm --workdir /etc/prometheus --entrypoint promtool prometheus check config prometheus.yml site.yml
          docker compose run --rm --workdir /etc/prometheus --entrypoint promtool prometheus test rules alerts.test.yml

  # Only this platform compiles secp256k1. The build fails if the image cannot load it.
  build-arm:
    runs-on: ubuntu-24.04-arm
    # This platform is untested, so it must not block a release.
    continue-on-error: true
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - run: docker build .

  scan-image:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        target: [programs, proxy]
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - run: docker build --tag scanned --target ${{ matrix.target }} .
      - uses: anchore/scan-action@e1165082ffb1fe366ebaf02d8526e7c4989ea9d2 # v7.4.0
        with:
          image: scanned
          severity-cutoff: high
          only-fixed: true
          output-format: table

  # An image scanner cannot see the packages inside the bundles, so this job checks them in the lockfile.
  scan-packages:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - uses: actions/setup-node@6044e13b5dc448c55e2357c09f80417699197238 # v6.2.0
        with:
          node-version-file: .node-version
      - run: npm ci --ignore-scripts
      - run: npm run audit:bundles
