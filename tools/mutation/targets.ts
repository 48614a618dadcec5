/** Sources to mutate, the contracts that contain them, and the tests, one of which must fail. */
export interface Target {
  readonly module: string;
  /** Paths under `contracts/`. */
  readonly sources: readonly string[];
  /** Contracts with their files under `contracts/`. */
  readonly contracts: Readonly<Record<string, string>>;
  /** Test files under `test/`, quick ones first. */
  readonly tests: readonly string[];
}

const POOL = ["staking/StakePool.sol", "staking/libraries/Accrual.sol", "staking/libraries/WeekHistory.sol"];

/** The contracts that hold value, and their arithmetic libraries. */
export const TARGETS: readonly Target[] = [
  {
    module: "token",
    sources: ["token/COSToken.sol"],
    contracts: { COSToken: "token/COSToken.sol" },
    tests: ["token/COSToken.test.ts"],
  },
  {
    module: "token",
    sources: ["token/Vault.sol"],
    contracts: { Vault: "token/Vault.sol" },
    tests: ["token/Vault.test.ts", "token/VaultModel.test.ts"],
  },
  {
    module: "token",
    sources: ["token/Vesting.sol"],
    contracts: { Vesting: "token/Vesting.sol" },
    tests: ["token/Vesting.test.ts", "token/VestingModel.test.ts"],
  },
  {
    module: "token",
    sources: ["token/MerkleAirdrop.sol"],
    contracts: { MerkleAirdrop: "token/MerkleAirdrop.sol" },
    tests: ["token/MerkleAirdrop.test.ts", "token/MerkleAirdropModel.test.ts"],
  },
  {
    module: "token",
    sources: [
      "token/Emission.sol",
      "token/ReleaseSchedule.sol",
      "token/IssuanceSchedule.sol",
      "token/libraries/EmissionSchedule.sol",
    ],
    contracts: {
      ReleaseSchedule: "token/ReleaseSchedule.sol",
      IssuanceSchedule: "token/IssuanceSchedule.sol",
    },
    tests: ["token/Emission.test.ts", "token/EmissionModel.test.ts"],
  },
  {
    module: "staking",
    sources: [...POOL, "staking/NodeStaking.sol"],
    contracts: { NodeStaking: "staking/NodeStaking.sol" },
    tests: [
      "staking/NodeStaking.test.ts",
      "staking/nodeBonds.test.ts",
      "validators/authority.test.ts",
      "staking/NodeStakingModel.test.ts",
    ],
  },
  {
    module: "staking",
    sources: [...POOL, "staking/COSStaking.sol"],
    contracts: { COSStaking: "staking/COSStaking.sol" },
    tests: ["staking/COSStaking.test.ts", "staking/COSStakingModel.test.ts"],
  },
  {
    module: "staking",
    sources: ["staking/RevenueSplitter.sol"],
    contracts: { RevenueSplitter: "staking/RevenueSplitter.sol" },
    tests: ["staking/RevenueSplitter.test.ts", "staking/RevenueSplitterModel.test.ts"],
  },
  {
    module: "validators",
    sources: ["validators/Delegation.sol", "validators/libraries/BondMath.sol"],
    contracts: { Delegation: "validators/Delegation.sol" },
    tests: [
      "validators/delegation/bond.test.ts",
      "validators/delegation/pools.test.ts",
      "validators/delegation/rewards.test.ts",
      "validators/delegation/slash.test.ts",
      "validators/delegation/hostileToken.test.ts",
      "validators/authority.test.ts",
      "validators/delegation/model.test.ts",
    ],
  },
  {
    module: "qsc",
    sources: ["qsc/Lockbox.sol", "qsc/libraries/Permits.sol"],
    contracts: { Lockbox: "qsc/Lockbox.sol" },
    tests: ["qsc/Lockbox.test.ts", "qsc/LockboxHostile.test.ts", "qsc/LockboxModel.test.ts"],
  },
  {
    module: "validators",
    sources: ["validators/RegistryBound.sol"],
    contracts: { NodeStaking: "staking/NodeStaking.sol" },
    tests: ["validators/authority.test.ts"],
  },
  {
    module: "validators",
    sources: ["validators/Admission.sol"],
    contracts: { ValidatorRegistry: "validators/ValidatorRegistry.sol" },
    tests: [
      "validators/admission.test.ts",
      "validators/ValidatorRegistry.test.ts",
      "validators/ValidatorRegistryModel.test.ts",
    ],
  },
  {
    module: "validators",
    sources: ["validators/ValidatorRegistry.sol"],
    contracts: { ValidatorRegistry: "validators/ValidatorRegistry.sol" },
    tests: [
      "validators/ValidatorRegistry.test.ts",
      "validators/admission.test.ts",
      "validators/status.test.ts",
      "validators/authority.test.ts",
      "validators/equivocation.test.ts",
      "validators/ValidatorRegistryModel.test.ts",
    ],
  },
  {
    module: "validators",
    sources: ["validators/Liveness.sol", "validators/libraries/RoundRobin.sol"],
    contracts: { Liveness: "validators/Liveness.sol" },
    tests: ["validators/Liveness.test.ts"],
  },
  {
    module: "validators",
    sources: ["validators/Slashing.sol", "validators/libraries/Equivocation.sol"],
    contracts: { Slashing: "validators/Slashing.sol" },
    tests: ["validators/equivocation.test.ts", "validators/falsehood.test.ts"],
  },
  {
    module: "validators",
    sources: ["validators/libraries/Falsehood.sol"],
    contracts: { Slashing: "validators/Slashing.sol" },
    tests: ["validators/falsehood.test.ts"],
  },
  {
    module: "game",
    sources: ["game/GameAssets.sol", "game/libraries/AssetId.sol", "game/libraries/AttributeKey.sol"],
    contracts: { GameAssets: "game/GameAssets.sol" },
    tests: [
      "game/assets/items.test.ts",
      "game/assets/mint.test.ts",
      "game/assets/equipment.test.ts",
      "game/assets/model.test.ts",
    ],
  },
  {
    module: "game",
    sources: ["game/Marketplace.sol", "game/libraries/AccountSignature.sol"],
    contracts: { Marketplace: "game/Marketplace.sol" },
    tests: [
      "game/market/orders.test.ts",
      "game/market/payments.test.ts",
      "game/market/attacks.test.ts",
      "game/market/model.test.ts",
    ],
  },
  {
    module: "game",
    sources: ["game/GameRegistry.sol"],
    contracts: { GameRegistry: "game/GameRegistry.sol" },
    tests: ["game/GameRegistry.test.ts"],
  },
  {
    module: "game",
    sources: ["game/GameRevenue.sol"],
    contracts: { GameRevenue: "game/GameRevenue.sol" },
    tests: ["game/GameRevenue.test.ts"],
  },
  {
    module: "game",
    sources: ["game/GameEngine.sol"],
    contracts: { GameEngine: "game/GameEngine.sol" },
    tests: ["game/GameEngine.test.ts", "game/GameEngineModel.test.ts"],
  },
  {
    module: "game",
    sources: ["game/GameQuests.sol"],
    contracts: { GameQuests: "game/GameQuests.sol" },
    tests: ["game/GameQuests.test.ts"],
  },
  {
    module: "game",
    sources: [
      "game/StateChannels.sol",
      "token/Payouts.sol",
      "token/libraries/BoundedPayment.sol",
      "game/libraries/ChannelHash.sol",
      "game/libraries/RoundPayout.sol",
    ],
    contracts: { StateChannels: "game/StateChannels.sol", ChannelLibrariesMock: "mocks/ChannelLibrariesMock.sol" },
    tests: [
      "game/channels/close.test.ts",
      "game/channels/challenge.test.ts",
      "game/channels/deposit.test.ts",
      "game/channels/play.test.ts",
      "game/channels/payouts.test.ts",
      "game/channels/vectors.test.ts",
      "game/channels/attacks.test.ts",
      "game/channels/model.test.ts",
    ],
  },
];
