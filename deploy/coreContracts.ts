import { ZeroAddress, keccak256 } from "ethers";
import type * as Typechain from "../typechain-types";
import { typechain, type Addresses, type ContractRow, type ContractTable } from "./contractTable";
import type { CoreParameters } from "./parameters/coreParameters";
import type { GameParameters } from "./parameters/games";
import { COS_SHARES, shareOf, type Reserve, type VestingGroup } from "./parameters/token";

type CreationRule = Required<Pick<ContractRow<CoreParameters>, "when" | "args">>;

/** Creates a contract only on a chain that has the given group of parameters, which means on the home chain. */
function withParameters<Group extends keyof CoreParameters>(
  group: Group,
  args: (addresses: Addresses, values: NonNullable<CoreParameters[Group]>) => readonly unknown[],
): CreationRule {
  return {
    when: (parameters) => parameters[group] !== undefined,
    args: (addresses, parameters) => args(addresses, parameters[group] as NonNullable<CoreParameters[Group]>),
  };
}

function vestingFor(group: VestingGroup): CreationRule {
  return withParameters("token", (_, { vesting }) => {
    const { beneficiary, start, duration, cliff } = vesting[group];
    return [beneficiary, start, duration, cliff];
  });
}

function reserveFor(reserve: Reserve, vault: string): CreationRule {
  return withParameters("token", (addresses, { reserves }) => {
    const { start, duration } = reserves[reserve];
    return [addresses[vault], start, duration, 0n];
  });
}

function sample(name: GameParameters["samples"][number]): CreationRule {
  return { when: ({ games }) => games?.samples.includes(name) === true, args: () => [] };
}

const QSC_ROW = { source: "contracts/qsc/QSC.sol", type: typechain<Typechain.QSC>() };

/** The core contracts, in creation order. The optional applications add their rows in `apps/`. */
export const CORE_CONTRACTS = {
  AccessManager: {
    source: "contracts/access/CouncilAccessManager.sol",
    type: typechain<Typechain.CouncilAccessManager>(),
    args: (_addresses, _parameters, { deployer }) => [deployer],
  },
  Gateway: {
    source: "contracts/crosschain/Gateway.sol",
    type: typechain<Typechain.Gateway>(),
    args: ({ AccessManager }, { minSigners, rotationDelay, overlap, genesis }) => [
      AccessManager,
      minSigners,
      rotationDelay,
      overlap,
      genesis,
    ],
  },
  // COS is minted to the vaults and vesting wallets, so they come before it.
  EcosystemVault: {
    source: "contracts/token/Vault.sol",
    type: typechain<Typechain.Vault>(),
    ...withParameters("token", ({ AccessManager }) => [AccessManager]),
  },
  AirdropVault: {
    source: "contracts/token/Vault.sol",
    type: typechain<Typechain.Vault>(),
    ...withParameters("token", ({ AccessManager }) => [AccessManager]),
  },
  ContributorsVesting: {
    source: "contracts/token/Vesting.sol",
    type: typechain<Typechain.Vesting>(),
    ...vestingFor("contributors"),
  },
  AdvisorsVesting: {
    source: "contracts/token/Vesting.sol",
    type: typechain<Typechain.Vesting>(),
    ...vestingFor("advisors"),
  },
  InvestorsVesting: {
    source: "contracts/token/Vesting.sol",
    type: typechain<Typechain.Vesting>(),
    ...vestingFor("investors"),
  },
  COSToken: {
    source: "contracts/token/COSToken.sol",
    type: typechain<Typechain.COSToken>(),
    ...withParameters("token", (addresses) => [
      COS_SHARES.map(({ holder }) => ({ vault: addresses[holder], amount: shareOf(holder) })),
    ]),
  },
  // The handover moves the locked part of each vault's reserve into these wallets.
  EcosystemVesting: {
    source: "contracts/token/Vesting.sol",
    type: typechain<Typechain.Vesting>(),
    ...reserveFor("ecosystem", "EcosystemVault"),
  },
  AirdropVesting: {
    source: "contracts/token/Vesting.sol",
    type: typechain<Typechain.Vesting>(),
    ...reserveFor("airdrop", "AirdropVault"),
  },
  MerkleAirdrop: {
    source: "contracts/token/MerkleAirdrop.sol",
    type: typechain<Typechain.MerkleAirdrop>(),
    ...withParameters("token", ({ AccessManager, COSToken, AirdropVault }) => [AccessManager, COSToken, AirdropVault]),
  },
  COSStaking: {
    source: "contracts/staking/COSStaking.sol",
    type: typechain<Typechain.COSStaking>(),
    ...withParameters("cosStaking", ({ COSToken, EcosystemVault }, cosStaking) => [
      COSToken,
      EcosystemVault,
      cosStaking,
    ]),
  },
  Delegation: {
    source: "contracts/validators/Delegation.sol",
    type: typechain<Typechain.Delegation>(),
    ...withParameters("delegation", ({ AccessManager, COSToken, EcosystemVault }, delegation) => [
      AccessManager,
      { cos: COSToken, vault: EcosystemVault, ...delegation },
    ]),
  },
  ReleaseSchedule: {
    source: "contracts/token/ReleaseSchedule.sol",
    type: typechain<Typechain.ReleaseSchedule>(),
    ...withParameters("token", ({ AccessManager, COSToken, Delegation }, { release }) => [
      AccessManager,
      COSToken,
      release.budget,
      release.start,
      Delegation,
    ]),
  },
  NodeStaking: {
    source: "contracts/staking/NodeStaking.sol",
    type: typechain<Typechain.NodeStaking>(),
    ...withParameters(
      "registry",
      ({ AccessManager, COSToken, EcosystemVault }, { nodes, treasury, genesisOperators }) => [
        AccessManager,
        COSToken,
        EcosystemVault,
        { ...nodes, treasury, genesisOperators },
      ],
    ),
  },
  ValidatorRegistry: {
    source: "contracts/validators/ValidatorRegistry.sol",
    type: typechain<Typechain.ValidatorRegistry>(),
    ...withParameters(
      "registry",
      ({ AccessManager, Gateway, NodeStaking, Delegation }, { renewAfter, votingSeconds, admissionBps }) => [
        AccessManager,
        Gateway,
        { nodes: NodeStaking, delegation: Delegation, renewAfter, votingSeconds, admissionBps },
      ],
    ),
  },
  Slashing: {
    source: "contracts/validators/Slashing.sol",
    type: typechain<Typechain.Slashing>(),
    ...withParameters("registry", ({ ValidatorRegistry }) => [ValidatorRegistry]),
  },
  Liveness: {
    source: "contracts/validators/Liveness.sol",
    type: typechain<Typechain.Liveness>(),
    ...withParameters("registry", ({ ValidatorRegistry, ReleaseSchedule }, { liveness }) => [
      ValidatorRegistry,
      ReleaseSchedule,
      liveness.slots,
      liveness.grace,
    ]),
  },
  RevenueSplitter: {
    source: "contracts/staking/RevenueSplitter.sol",
    type: typechain<Typechain.RevenueSplitter>(),
    ...withParameters(
      "revenue",
      ({ AccessManager, NodeStaking, COSStaking, COSToken }, { treasury, nodeShareBps, tokens }) => [
        AccessManager,
        NodeStaking,
        COSStaking,
        { treasury, nodeShareBps, tokens: [ZeroAddress, COSToken, ...tokens] },
      ],
    ),
  },
  GameRegistry: {
    source: "contracts/game/GameRegistry.sol",
    type: typechain<Typechain.GameRegistry>(),
    ...withParameters("games", ({ AccessManager }, { developerBps, stakersBps, treasuryBps }) => [
      AccessManager,
      developerBps,
      stakersBps,
      treasuryBps,
    ]),
  },
  GameRevenue: {
    source: "contracts/game/GameRevenue.sol",
    type: typechain<Typechain.GameRevenue>(),
    ...withParameters("games", ({ AccessManager, GameRegistry, RevenueSplitter }) => [
      AccessManager,
      GameRegistry,
      RevenueSplitter,
    ]),
  },
  GameEngine: {
    source: "contracts/game/GameEngine.sol",
    type: typechain<Typechain.GameEngine>(),
    ...withParameters("games", ({ GameRegistry, GameRevenue }) => [GameRegistry, GameRevenue]),
  },
  GameAssets: {
    source: "contracts/game/GameAssets.sol",
    type: typechain<Typechain.GameAssets>(),
    ...withParameters("games", ({ GameRegistry }) => [GameRegistry]),
  },
  Marketplace: {
    source: "contracts/game/Marketplace.sol",
    type: typechain<Typechain.Marketplace>(),
    ...withParameters("games", ({ AccessManager, GameAssets, GameRevenue }, { marketFeeBps }) => [
      AccessManager,
      GameAssets,
      GameRevenue,
      marketFeeBps,
    ]),
  },
  StateChannels: {
    source: "contracts/game/StateChannels.sol",
    type: typechain<Typechain.StateChannels>(),
    ...withParameters("games", ({ GameRegistry }) => [GameRegistry]),
  },
  TicTacToe: {
    source: "contracts/game/samples/TicTacToe.sol",
    type: typechain<Typechain.TicTacToe>(),
    ...sample("TicTacToe"),
  },
  RockPaperScissors: {
    source: "contracts/game/samples/RockPaperScissors.sol",
    type: typechain<Typechain.RockPaperScissors>(),
    ...sample("RockPaperScissors"),
  },
  LiarsDice: {
    source: "contracts/game/samples/LiarsDice.sol",
    type: typechain<Typechain.LiarsDice>(),
    ...sample("LiarsDice"),
  },
  SessionExecutor: {
    source: "contracts/layer2/SessionExecutor.sol",
    type: typechain<Typechain.SessionExecutor>(),
    ...withParameters("rollup", () => []),
  },
  RollupVerifier: {
    source: "contracts/layer2/RollupVerifier.sol",
    type: typechain<Typechain.RollupVerifier>(),
    ...withParameters("rollup", ({ SessionExecutor }) => [SessionExecutor]),
  },
  CalldataSegments: {
    source: "contracts/layer2/CalldataSegments.sol",
    type: typechain<Typechain.CalldataSegments>(),
    ...withParameters("rollup", () => []),
  },
  BlobSegments: {
    source: "contracts/layer2/BlobSegments.sol",
    type: typechain<Typechain.BlobSegments>(),
    ...withParameters("rollup", () => []),
  },
  Rollup: {
    source: "contracts/layer2/Rollup.sol",
    type: typechain<Typechain.Rollup>(),
    ...withParameters(
      "rollup",
      (
        { AccessManager, Gateway, RollupVerifier, CalldataSegments, BlobSegments },
        { bond, challengeSeconds, openSeconds, rates },
      ) => [
        AccessManager,
        Gateway,
        RollupVerifier,
        CalldataSegments,
        BlobSegments,
        { bond, challengeSeconds, openSeconds, rates },
      ],
    ),
  },
  RollupVault: {
    source: "contracts/layer2/RollupVault.sol",
    type: typechain<Typechain.RollupVault>(),
    ...withParameters("rollup", ({ AccessManager, Rollup, GameAssets, GameRevenue, Marketplace, COSToken }, rollup) => [
      AccessManager,
      {
        rollup: Rollup,
        assets: GameAssets,
        revenue: GameRevenue,
        marketplace: Marketplace,
        cos: COSToken,
        bnbCap: rollup.bnbDepositCap,
        cosCap: rollup.cosDepositCap,
        repaid: rollup.repaid,
        repaymentBps: rollup.repaymentBps,
      },
    ]),
  },
  CertificateSlashing: {
    source: "contracts/layer2/CertificateSlashing.sol",
    type: typechain<Typechain.CertificateSlashing>(),
    ...withParameters("rollup", ({ ValidatorRegistry, Rollup }) => [ValidatorRegistry, Rollup]),
  },
  // `GameQuests` counts game sessions played in `GameEngine` and on layer 2, so it is created after both.
  GameQuests: {
    source: "contracts/game/GameQuests.sol",
    type: typechain<Typechain.GameQuests>(),
    ...withParameters("games", ({ GameRegistry, GameEngine, GameAssets, Rollup }) => [
      GameRegistry,
      GameEngine,
      GameAssets,
      Rollup ?? ZeroAddress,
    ]),
  },
  QSCFactory: {
    source: "contracts/qsc/QSCFactory.sol",
    type: typechain<Typechain.QSCFactory>(),
    args: async ({ AccessManager, Gateway }, _parameters, { bytecodeOf }) => [
      AccessManager,
      Gateway,
      keccak256(await bytecodeOf(QSC_ROW)),
    ],
  },
  // A deployment creates neither of these. The factory creates tokens, and `qsc:lockbox` creates lockboxes.
  QSC: QSC_ROW,
  Lockbox: { source: "contracts/qsc/Lockbox.sol", type: typechain<Typechain.Lockbox>() },
} satisfies ContractTable<CoreParameters>;
