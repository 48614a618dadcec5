# Opens pull requests for outdated dependencies. The cooldown leaves time for a malicious release to be withdrawn,
# and does not delay security updates.
version: 2

updates:
  - package-ecosystem: npm
    directory: /
    schedule: { interval: weekly }
    cooldown: { default-days: 7 }
    versioning-strategy: increase
    groups:
      production: { dependency-type: production, update-types: [minor, patch] }
      development: { dependency-type: development, update-types: [minor, patch] }
    # "Dependencies" in CONTRIBUTING.md explains why these are held back.
    ignore:
      - { dependency-name: hardhat, update-types: ["version-update:semver-major"] }
      - { dependency-name: "@nomicfoundation/*", update-types: ["version-update:semver-major"] }
      - { dependency-name: chai, update-types: ["version-update:semver-major"] }
      - { dependency-name: "@types/chai", update-types: ["version-update:semver-major"] }
      - { dependency-name: mocha, update-types: ["version-update:semver-major"] }
      - { dependency-name: typescript, update-types: ["version-update:semver-major"] }
      - { dependency-name: solc }
      - { dependency-name: "@openzeppelin/contracts" }
      - { dependency-name: "@fastify/proxy-addr" }
      - { dependency-name: "@noble/curves" }
      - { dependency-name: "@tanstack/query-core" }
      - { dependency-name: "@crate-crypto/node-eth-kzg" }
      - { dependency-name: embedded-postgres }
      # It follows the oldest Node.js in `engines`.
      - { dependency-name: "@types/node", update-types: ["version-update:semver-major"] }

  - package-ecosystem: npm
    directories: [/docs, /tools/prove]
    schedule: { interval: monthly }
    cooldown: { default-days: 7 }
    versioning-strategy: increase
    groups:
      tools: { patterns: ["*"] }
    ignore:
      - { dependency-name: typescript, update-types: ["version-update:semver-major"] }

  - package-ecosystem: docker
    directory: /
    schedule: { interval: weekly }
    # A new major version of Node.js is adopted by hand, once it has long-term support and check.yml tests it.
    ignore:
      - { dependency-name: node, update-types: ["version-update:semver-major"] }

  - package-ecosystem: docker-compose
    directory: /
    schedule: { interval: weekly }
    groups:
      images: { patterns: ["*"] }
    ignore:
      # These images are built from the Dockerfile.
      - { dependency-name: "cos-gamenet*" }
      # PostgreSQL cannot open the data of another major version.
      - { dependency-name: postgres, update-types: ["version-update:semver-major"] }

  - package-ecosystem: github-actions
    directory: /
    schedule: { interval: weekly }
    cooldown: { default-days: 7 }
    groups:
      actions: { patterns: ["*"] }
