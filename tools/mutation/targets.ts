import { APP_MUTATIONS } from "./apps";
import type { Target } from "./target";

/** Builds the paths of test files in a folder of `test/contracts` from a space-separated list of names. */
const tests = (folder: string, names: string): string[] =>
  names.split(" ").map((name) => `test/contracts/${folder}/${name}.test.ts`);

const POOL = ["staking/StakePool.sol", "staking/libraries/Accrual.sol", "staking/libraries/WeekHistory.sol"];

/** Builds the paths of libraries in `contracts/layer2` from a space-separated list of names. */
const layer2Libraries = (names: string): string[] => names.split(" ").map((name) => `layer2/libraries/${name}.sol`);

const VERIFIER = { RollupVerifier: "layer2/RollupVerifier.sol" };
const SESSION_EXECUTOR = { SessionExecutor: "layer2/SessionExecutor.sol" };
const TRANSITION_TESTS = [
  ...tests("layer2/ledger", "transfers items sales keys seats turns outages segments signatures work"),
  ...tests("layer2", "adversary/forgedWitnesses vectors fullTree equivalence"),
];

/** The cross-chain libraries whose results the test vectors fix. */
const CROSSCHAIN_CODECS = [
  ...["SignerSet", "CompactSignature", "RecipientCall", "CompactAddress", "MessageCodec", "QCPHash"].map(
    (name) => `crosschain/libraries/${name}.sol`,
  ),
  "crosschain/types/MessageId.sol",
];

const sampleGame = (name: string, ...libraries: string[]): Target => ({
  sources: [`game/samples/${name}.sol`, ...libraries],
  contracts: { [name]: `game/samples/${name}.sol` },
  tests: tests("game", name),
});

/** The mutation testing targets: every core contract and library, and the applications' contracts that hold value. */
export const TARGETS: readonly Target[] = [
  {
    sources: [
      "layer2/RollupVault.sol",
      ...layer2Libraries("ItemPayment VaultEntry LedgerProof SessionEnd LedgerLeaves LedgerQueue"),
    ],
    contracts: { RollupVault: "layer2/RollupVault.sol" },
    tests: tests(
      "layer2",
      "vault/deposit vault/exit vault/fillExit vault/escape vault/fees vault/session vault/market launch",
    ),
  },
  {
    sources: [
      "layer2/Rollup.sol",
      "layer2/PosterBonds.sol",
      "layer2/L1Queue.sol",
      "layer2/BatchRateLimiter.sol",
      "layer2/types/Batch.sol",
    ],
    contracts: { Rollup: "layer2/Rollup.sol" },
    tests: tests(
      "layer2",
      "Rollup bonds posting queue freeze fraud certificates halts batchRateLimiter launch flood blobs",
    ),
  },
  {
    sources: layer2Libraries("LedgerMeter LedgerWork"),
    contracts: { Rollup: "layer2/Rollup.sol" },
    tests: tests("layer2", "flood"),
  },
  {
    sources: layer2Libraries("MovesHalts"),
    contracts: { Rollup: "layer2/Rollup.sol", ...SESSION_EXECUTOR },
    tests: tests("layer2", "halts ledger/outages"),
  },
  {
    sources: ["layer2/CalldataSegments.sol"],
    contracts: { CalldataSegments: "layer2/CalldataSegments.sol" },
    tests: tests("layer2", "posting fraud"),
  },
  {
    sources: ["layer2/BlobSegments.sol", ...layer2Libraries("BlobElements")],
    contracts: { BlobSegments: "layer2/BlobSegments.sol" },
    tests: tests("layer2", "blobs"),
  },
  {
    sources: ["layer2/CertificateSlashing.sol", "layer2/libraries/BatchCertificate.sol"],
    contracts: { CertificateSlashing: "layer2/CertificateSlashing.sol", Rollup: "layer2/Rollup.sol" },
    tests: tests("layer2", "certificates"),
  },
  {
    sources: [
      "layer2/RollupVerifier.sol",
      ...layer2Libraries("LedgerExecutor LedgerMeter LedgerQueue LedgerAccounts LedgerTransfers LedgerItems"),
    ],
    contracts: VERIFIER,
    tests: TRANSITION_TESTS,
  },
  {
    sources: ["layer2/SessionExecutor.sol", ...layer2Libraries("LedgerSeats LedgerTurns")],
    contracts: SESSION_EXECUTOR,
    tests: TRANSITION_TESTS,
  },
  {
    sources: layer2Libraries(
      "LedgerTransaction LedgerLeaves LedgerLeafContext LedgerAuthority LedgerResult LedgerWork",
    ),
    contracts: { ...VERIFIER, ...SESSION_EXECUTOR },
    tests: TRANSITION_TESTS,
  },
  {
    sources: layer2Libraries("LedgerTree"),
    contracts: { ...VERIFIER, LedgerTreeMock: "mocks/LedgerTreeMock.sol" },
    tests: tests("layer2", "tree vectors"),
  },
  {
    sources: [
      "crosschain/Gateway.sol",
      "crosschain/Outbox.sol",
      "crosschain/Inbox.sol",
      "crosschain/Quorum.sol",
      ...["FeeLedger", "DeliveryCodec", "HashChain"].map((name) => `crosschain/libraries/${name}.sol`),
      ...CROSSCHAIN_CODECS,
    ],
    contracts: { Gateway: "crosschain/Gateway.sol" },
    tests: tests("crosschain", "send fees results deliver lanes quorum retry partial minGas attacks"),
  },
  {
    sources: CROSSCHAIN_CODECS,
    contracts: { CrosschainVectorsMock: "mocks/CrosschainVectorsMock.sol" },
    tests: tests("crosschain", "vectors"),
  },
  {
    sources: ["qsc/QSC.sol", "qsc/QCPExchange.sol", "qsc/libraries/InboundLimit.sol"],
    contracts: { QSC: "qsc/QSC.sol" },
    tests: tests("qsc", "QSC QSCExchange QSCInbound Lockbox"),
  },
  {
    sources: ["qsc/QSCFactory.sol"],
    contracts: { QSCFactory: "qsc/QSCFactory.sol" },
    tests: tests("qsc", "QSCFactory"),
  },
  {
    sources: ["qsc/LockboxTrial.sol"],
    contracts: { LockboxTrial: "qsc/LockboxTrial.sol" },
    tests: tests("qsc", "LockboxTrial"),
  },
  {
    sources: ["access/CouncilAccessManager.sol"],
    contracts: { CouncilAccessManager: "access/CouncilAccessManager.sol" },
    tests: tests("access", "CouncilAccessManager"),
  },
  {
    sources: ["token/COSToken.sol"],
    contracts: { COSToken: "token/COSToken.sol" },
    tests: ["test/contracts/token/COSToken.test.ts"],
  },
  {
    sources: ["token/Vault.sol"],
    contracts: { Vault: "token/Vault.sol" },
    tests: ["test/contracts/token/Vault.test.ts", "test/e2e/models/token/Vault.test.ts"],
  },
  {
    sources: ["token/Vesting.sol"],
    contracts: { Vesting: "token/Vesting.sol" },
    tests: ["test/contracts/token/Vesting.test.ts", "test/e2e/models/token/Vesting.test.ts"],
  },
  {
    sources: ["token/MerkleAirdrop.sol"],
    contracts: { MerkleAirdrop: "token/MerkleAirdrop.sol" },
    tests: ["test/contracts/token/MerkleAirdrop.test.ts", "test/e2e/models/token/MerkleAirdrop.test.ts"],
  },
  {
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
    tests: ["test/contracts/token/Emission.test.ts", "test/e2e/models/token/Emission.test.ts"],
  },
  {
    sources: [...POOL, "staking/NodeStaking.sol"],
    contracts: { NodeStaking: "staking/NodeStaking.sol" },
    tests: [
      "test/contracts/staking/NodeStaking.test.ts",
      "test/contracts/staking/nodeBonds.test.ts",
      "test/contracts/validators/authority.test.ts",
      "test/e2e/models/staking/NodeStaking.test.ts",
    ],
  },
  {
    sources: [...POOL, "staking/COSStaking.sol", "staking/IRevenuePool.sol", "token/libraries/YearlyRate.sol"],
    contracts: { COSStaking: "staking/COSStaking.sol" },
    tests: ["test/contracts/staking/COSStaking.test.ts", "test/e2e/models/staking/COSStaking.test.ts"],
  },
  {
    sources: ["staking/RevenueSplitter.sol"],
    contracts: { RevenueSplitter: "staking/RevenueSplitter.sol" },
    tests: ["test/contracts/staking/RevenueSplitter.test.ts", "test/e2e/models/staking/RevenueSplitter.test.ts"],
  },
  {
    sources: ["validators/Delegation.sol", "validators/libraries/BondMath.sol"],
    contracts: { Delegation: "validators/Delegation.sol" },
    tests: [
      "test/contracts/validators/delegation/bond.test.ts",
      "test/contracts/validators/delegation/pools.test.ts",
      "test/contracts/validators/delegation/rewards.test.ts",
      "test/contracts/validators/delegation/slash.test.ts",
      "test/contracts/validators/delegation/hostileToken.test.ts",
      "test/contracts/validators/authority.test.ts",
      "test/e2e/models/validators/delegation.test.ts",
    ],
  },
  {
    sources: ["qsc/Lockbox.sol", "qsc/QCPExchange.sol", "qsc/libraries/Permits.sol"],
    contracts: { Lockbox: "qsc/Lockbox.sol" },
    tests: [
      "test/contracts/qsc/Lockbox.test.ts",
      "test/contracts/qsc/LockboxHostile.test.ts",
      "test/e2e/models/qsc/Lockbox.test.ts",
    ],
  },
  {
    sources: ["validators/RegistryBound.sol"],
    contracts: { NodeStaking: "staking/NodeStaking.sol" },
    tests: ["test/contracts/validators/authority.test.ts"],
  },
  {
    sources: ["validators/Admission.sol"],
    contracts: { ValidatorRegistry: "validators/ValidatorRegistry.sol" },
    tests: [
      "test/contracts/validators/admission.test.ts",
      "test/contracts/validators/ValidatorRegistry.test.ts",
      "test/e2e/models/validators/ValidatorRegistry.test.ts",
    ],
  },
  {
    sources: ["validators/ValidatorRegistry.sol"],
    contracts: { ValidatorRegistry: "validators/ValidatorRegistry.sol" },
    tests: [
      "test/contracts/validators/ValidatorRegistry.test.ts",
      "test/contracts/validators/admission.test.ts",
      "test/contracts/validators/status.test.ts",
      "test/contracts/validators/accountability.test.ts",
      "test/contracts/validators/authority.test.ts",
      "test/contracts/validators/equivocation.test.ts",
      "test/contracts/validators/Liveness.test.ts",
      "test/e2e/models/validators/ValidatorRegistry.test.ts",
    ],
  },
  {
    sources: ["validators/Liveness.sol", "validators/libraries/RoundRobin.sol"],
    contracts: { Liveness: "validators/Liveness.sol" },
    tests: ["test/contracts/validators/Liveness.test.ts"],
  },
  {
    sources: ["validators/Slashing.sol", "validators/libraries/Equivocation.sol"],
    contracts: { Slashing: "validators/Slashing.sol" },
    tests: ["test/contracts/validators/equivocation.test.ts", "test/contracts/validators/invalidStatement.test.ts"],
  },
  {
    sources: ["validators/libraries/InvalidStatement.sol"],
    contracts: { Slashing: "validators/Slashing.sol" },
    tests: ["test/contracts/validators/invalidStatement.test.ts"],
  },
  {
    sources: ["game/GameAssets.sol", "game/libraries/AssetId.sol", "game/libraries/AttributeKey.sol"],
    contracts: { GameAssets: "game/GameAssets.sol" },
    tests: [
      "test/contracts/game/assets/items.test.ts",
      "test/contracts/game/assets/mint.test.ts",
      "test/contracts/game/assets/equipment.test.ts",
      "test/e2e/models/game/assets.test.ts",
    ],
  },
  {
    sources: ["game/Marketplace.sol", "game/libraries/AccountSignature.sol"],
    contracts: { Marketplace: "game/Marketplace.sol" },
    tests: [
      "test/contracts/game/market/orders.test.ts",
      "test/contracts/game/market/payments.test.ts",
      "test/contracts/game/market/attacks.test.ts",
      "test/e2e/models/game/market.test.ts",
    ],
  },
  {
    sources: ["game/GameRegistry.sol", "game/libraries/GameCall.sol"],
    contracts: { GameRegistry: "game/GameRegistry.sol" },
    tests: tests("game", "GameRegistry callGas"),
  },
  {
    sources: ["game/libraries/GameCall.sol"],
    contracts: { GameCallMock: "mocks/GameCallMock.sol" },
    tests: tests("game", "GameCall"),
  },
  {
    sources: ["game/libraries/GameCall.sol"],
    contracts: SESSION_EXECUTOR,
    tests: tests("layer2", "ledger/seats"),
  },
  {
    sources: ["game/libraries/PurityChecker.sol"],
    contracts: { PurityCheckerMock: "mocks/PurityCheckerMock.sol" },
    tests: tests("game", "PurityChecker"),
  },
  sampleGame("TicTacToe"),
  sampleGame("RockPaperScissors"),
  sampleGame("LiarsDice"),
  sampleGame("Heist", "game/libraries/OwnItems.sol"),
  sampleGame("Putt"),
  sampleGame("LightCycles"),
  {
    sources: ["game/GameRevenue.sol"],
    contracts: { GameRevenue: "game/GameRevenue.sol" },
    tests: ["test/contracts/game/GameRevenue.test.ts"],
  },
  {
    sources: ["game/GameEngine.sol", "game/libraries/GameCall.sol"],
    contracts: { GameEngine: "game/GameEngine.sol" },
    tests: ["test/contracts/game/GameEngine.test.ts", "test/e2e/models/game/GameEngine.test.ts"],
  },
  {
    sources: ["game/GameQuests.sol"],
    contracts: { GameQuests: "game/GameQuests.sol" },
    tests: tests("game", "GameQuests layer2Quests"),
  },
  {
    sources: ["game/LiveGame.sol"],
    contracts: { LiveGameMock: "mocks/LiveGameMock.sol" },
    tests: tests("game", "LiveGame"),
  },
  {
    sources: [
      "game/StateChannels.sol",
      "token/Payouts.sol",
      "token/libraries/BoundedPayment.sol",
      "game/libraries/ChannelHash.sol",
      "game/libraries/RoundPayout.sol",
    ],
    contracts: { StateChannels: "game/StateChannels.sol", ChannelLibrariesMock: "mocks/ChannelLibrariesMock.sol" },
    tests: [
      "test/contracts/game/channels/close.test.ts",
      "test/contracts/game/channels/challenge.test.ts",
      "test/contracts/game/channels/deposit.test.ts",
      "test/contracts/game/channels/play.test.ts",
      "test/contracts/game/channels/payouts.test.ts",
      "test/contracts/game/channels/vectors.test.ts",
      "test/contracts/game/channels/attacks.test.ts",
      "test/e2e/models/game/channels.test.ts",
      "test/contracts/game/callGas.test.ts",
    ],
  },
  ...APP_MUTATIONS.flatMap(({ targets }) => targets),
];
