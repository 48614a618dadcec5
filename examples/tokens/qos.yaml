# The allocations of the example token QOS, for `qsc:create --allocations` (docs/guides/deploy/launch-token.md).
# The accounts are those of a local chain: name your own.
supply: 10000000000
allocations:
  - label: Genesis
    share: 49%
    to: "0x15d34AAf54267DB7D7c367839AAf71A00a2C6A65"
  # Seven phases of four years: 25.5 % of the supply, 12.75 %, and so on.
  - label: Mining
    share: 51%
    to: "0x9965507D1a55bcC2695C58ba16FB37d819B0A4dc"
    vestDays: 1460
    phases: 7
