# The allocations of the example token CHAOS, for `qsc:create --allocations` (docs/guides/deploy/launch-token.md).
# The accounts are those of a local chain: name your own.
supply: 10000000
allocations:
  - label: Angels
    share: 10%
    to: "0x15d34AAf54267DB7D7c367839AAf71A00a2C6A65"
  - label: Sale
    share: 60%
    to: "0x9965507D1a55bcC2695C58ba16FB37d819B0A4dc"
  # The reserve: locked for two years, then 20 % of it a year.
  - label: Team
    share: 10%
    to: "0x90F79bf6EB2c4f870365E785982E1f101E93b906"
    lockDays: 730
    vestDays: 1825
  - label: Foundation
    share: 20%
    to: "0x70997970C51812dc3A010C7d01b50e0d17dc79C8"
    lockDays: 730
    vestDays: 1825
