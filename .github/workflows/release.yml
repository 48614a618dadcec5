# Publishes a GitHub release for each version tag, such as v3.0.0. See CONTRIBUTING.md.
name: release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  check:
    uses: ./.github/workflows/check.yml

  full:
    uses: ./.github/workflows/full.yml

  image:
    uses: ./.github/workflows/image.yml

  build:
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    # Only Linux x64 is tested. If another platform fails, the release is published without its archive.
    continue-on-error: ${{ matrix.os != 'ubuntu-24.04' }}
    strategy:
      fail-fast: false
      matrix:
        # The programs contain native packages, so each platform builds its own archive.
        include:
          - { os: ubuntu-24.04, parts: programs sdk contracts }
          - { os: ubuntu-24.04-arm, parts: programs }
          - { os: macos-15, parts: programs }
          - { os: windows-2025, parts: programs }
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
          # A release must not be built from a cache that another workflow can write to.
          package-manager-cache: false
      - name: Check that the tag matches the version in package.json
        run: test "$GITHUB_REF_NAME" = "v$(node -p 'require("./package.json").version')"
      - run: npm ci
      - run: npm run release -- ${{ matrix.parts }}
      - name: Run the programs from their archive, outside the repository
        run: |
          cd "$(mktemp -d)"
          tar -xz --strip-components=1 < "$OLDPWD"/dist/release/*-programs-*.tar.gz
          node dist/bin/relayer.js --help
          node dist/bin/site.js --help
          node -e 'for (const name of ["secp256k1/bindings.js", "@chainsafe/blst", "@crate-crypto/node-eth-kzg"]) require(name)'
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        with:
          name: ${{ matrix.os }}
          path: dist/release
          if-no-files-found: error

  # Only this job can write to the repository, and it runs none of the project's code or dependencies.
  publish:
    needs: [check, full, image, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@37930b1c2abaa49bbe596cd826c3c89aef350131 # v7.0.0
        with:
          path: builds
      - name: Merge and verify the checksums
        run: |
          mkdir release
          cat builds/*/SHA256SUMS > release/SHA256SUMS
          mv builds/*/cos-gamenet-* release
          cd release && sha256sum --check --strict SHA256SUMS
      - name: Publish the release
        run: >-
          gh release create "$GITHUB_REF_NAME" release/* --verify-tag --prerelease=${{ contains(github.ref_name, '-') }}
          --notes "See CHANGELOG.md for the changes in this version."
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
