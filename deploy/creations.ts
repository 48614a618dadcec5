import { ZeroAddress, keccak256 } from "ethers";
import type { ArtifactSource, ContractName } from "./contracts";
import type { GameParameters } from "./parameters/games";
import type { GovernorRules } from "./apps/governance";
import type { RollupParameters } from "./parameters/layer2";
import type { DeploymentParameters } from "./parameters";
import type { PeopleParameters } from "./apps/people";
import type { PledgeParameters, RevenueParameters } from "./parameters/staking";
import { COS_SHARES, COS_SUPPLY, type TokenParameters } from "./parameters/token";
import type { DelegationParameters, RegistryParameters } from "./parameters/validators";
import { LAND_URI, type WorldParameters } from "./apps/world";

/** Contracts that are created already, by their names. */
export type Addresses = Readonly<Partial<Record<ContractName, string>>>;

export interface Creation {
  readonly name: ContractName;
  /** Constructor arguments, of the parameters and of what was created before. */
  readonly args: (addresses: Addresses) => readonly unknown[] | Promise<readonly unknown[]>;
}

const DISTRIBUTIONS: Creation = { name: "Distributions", args: ({ QSCFactory }) => [QSCFactory] };

/** Quests count sessions of the engine and of layer 2, so they come after both. */
const QUESTS: Creation = {
  name: "GameQuests",
  args: ({ GameRegistry, GameEngine, GameAssets, Rollup }) => [
    GameRegistry,
    GameEngine,
    GameAssets,
    Rollup ?? ZeroAddress,
  ],
};

const MUTUAL: Creation = { name: "Mutual", args: () => [] };

/** The contracts in the order of their creation. */
export function creationsOf(
  parameters: DeploymentParameters,
  deployer: string,
  artifacts: ArtifactSource,
): readonly Creation[] {
  const { minSigners, rotationDelay, overlap, genesis, registry, token, pledges, delegation, revenue, games, rollup } =
    parameters;
  return [
    { name: "AccessManager", args: () => [deployer] },
    { name: "Gateway", args: ({ AccessManager }) => [AccessManager, minSigners, rotationDelay, overlap, genesis] },
    ...(token === undefined ? [] : tokenCreations(token)),
    ...(pledges === undefined ? [] : [pledgeCreation(pledges)]),
    ...(delegation === undefined ? [] : [delegationCreation(delegation)]),
    ...(token === undefined ? [] : [releaseCreation(token)]),
    ...(registry === undefined ? [] : validatorCreations(registry)),
    ...(revenue === undefined ? [] : [revenueCreation(revenue)]),
    ...(games === undefined ? [] : gameCreations(games)),
    ...(rollup === undefined ? [] : rollupCreations(rollup)),
    ...(games === undefined ? [] : [QUESTS]),
    ...(parameters.commerce.parts.includes("items") ? itemBridgeCreations(parameters) : []),
    ...(parameters.world === undefined ? [] : worldCreations(parameters.world)),
    ...(token !== undefined && parameters.commerce.parts.includes("cover") ? [MUTUAL] : []),
    ...(parameters.people === undefined ? [] : peopleCreations(parameters.people)),
    ...(parameters.governance === undefined ? [] : governanceCreations(parameters.governance)),
    ...(token !== undefined && parameters.commerce.parts.includes("mining") ? [miningCreation(parameters)] : []),
    {
      name: "QSCFactory",
      args: async ({ AccessManager, Gateway }) => [
        AccessManager,
        Gateway,
        keccak256((await artifacts("QSC")).bytecode),
      ],
    },
    ...(parameters.commerce.parts.includes("tokens") ? [DISTRIBUTIONS] : []),
  ];
}

function miningCreation({ miningCommissionBps }: DeploymentParameters): Creation {
  return { name: "ConsumptionMining", args: ({ COSToken }) => [COSToken, miningCommissionBps] };
}

/** The games, after what divides their revenue. */
function gameCreations({
  developerBps,
  stakersBps,
  treasuryBps,
  marketFeeBps,
  samples,
}: GameParameters): readonly Creation[] {
  return [
    { name: "GameRegistry", args: ({ AccessManager }) => [AccessManager, developerBps, stakersBps, treasuryBps] },
    {
      name: "GameRevenue",
      args: ({ AccessManager, GameRegistry, RevenueSplitter }) => [AccessManager, GameRegistry, RevenueSplitter],
    },
    { name: "GameEngine", args: ({ GameRegistry, GameRevenue }) => [GameRegistry, GameRevenue] },
    { name: "GameAssets", args: ({ GameRegistry }) => [GameRegistry] },
    {
      name: "Marketplace",
      args: ({ AccessManager, GameAssets, GameRevenue }) => [AccessManager, GameAssets, GameRevenue, marketFeeBps],
    },
    { name: "StateChannels", args: ({ GameRegistry }) => [GameRegistry] },
    ...samples.map((name) => ({ name, args: () => [] })),
  ];
}

/** This chain's end of the bridge for items. */
function itemBridgeCreations({ games, commerce: { itemLockbox: home } }: DeploymentParameters): readonly Creation[] {
  const end = (name: ContractName, rest: (addresses: Addresses) => readonly unknown[]): Creation => ({
    name,
    args: (addresses) => [addresses.AccessManager, addresses.Gateway, ...rest(addresses)],
  });
  if (games !== undefined) return [end("ItemLockbox", ({ GameAssets }) => [GameAssets])];
  return home === undefined ? [] : [end("BridgedItems", () => [home.chainId, home.address])];
}

/** Land and files. The constructor of `World` registers a game, under whichever number is next. */
function worldCreations({ landPrice, complaintFee }: WorldParameters): readonly Creation[] {
  return [
    { name: "World", args: ({ COSToken, Marketplace }) => [COSToken, Marketplace, landPrice, LAND_URI] },
    {
      name: "Files",
      args: ({ AccessManager, COSToken, COSStaking, RevenueSplitter }) => [
        AccessManager,
        COSToken,
        COSStaking,
        RevenueSplitter,
        complaintFee,
      ],
    },
  ];
}

function peopleCreations({ namePrices, pollSeconds }: PeopleParameters): readonly Creation[] {
  return [
    { name: "Names", args: ({ COSToken, EcosystemVault }) => [COSToken, EcosystemVault, namePrices] },
    { name: "SavingsModule", args: () => [] },
    { name: "Polls", args: () => [...pollSeconds] },
  ];
}

/** The governor, which holds no role until the multisig hands one over. */
function governanceCreations(rules: GovernorRules): readonly Creation[] {
  return [
    { name: "VestingFactory", args: () => [] },
    {
      name: "StakeGovernor",
      args: ({ AccessManager, COSStaking, Delegation, VestingFactory }) => [
        AccessManager,
        COSStaking,
        Delegation,
        VestingFactory,
        rules,
      ],
    },
  ];
}

/** Layer 2: who re-executes it, where its data is, its batches, what it holds, and who answers for false certificates. */
function rollupCreations({
  bond,
  challengeSeconds,
  openSeconds,
  rates,
  repaid,
  repaymentBps,
}: RollupParameters): readonly Creation[] {
  return [
    { name: "SessionExecutor", args: () => [] },
    { name: "RollupVerifier", args: ({ SessionExecutor }) => [SessionExecutor] },
    { name: "CalldataSegments", args: () => [] },
    { name: "BlobSegments", args: () => [] },
    {
      name: "Rollup",
      args: ({ AccessManager, Gateway, RollupVerifier, CalldataSegments, BlobSegments }) => {
        const params = { bond, challengeSeconds, openSeconds, rates };
        return [AccessManager, Gateway, RollupVerifier, CalldataSegments, BlobSegments, params];
      },
    },
    {
      name: "RollupVault",
      args: ({ AccessManager, Rollup, GameAssets, GameRevenue, Marketplace, COSToken }) => {
        const games = { assets: GameAssets, revenue: GameRevenue, marketplace: Marketplace };
        return [AccessManager, { rollup: Rollup, ...games, cos: COSToken, repaid, repaymentBps }];
      },
    },
    { name: "CertificateSlashing", args: ({ ValidatorRegistry, Rollup }) => [ValidatorRegistry, Rollup] },
  ];
}

/** Creation of the contract that divides revenue; the pools that it reads come first. */
function revenueCreation({ treasury, nodeShareBps, tokens }: RevenueParameters): Creation {
  return {
    name: "RevenueSplitter",
    args: ({ AccessManager, NodeStaking, COSStaking, COSToken }) => [
      AccessManager,
      NodeStaking,
      COSStaking,
      { treasury, nodeShareBps, tokens: [ZeroAddress, COSToken, ...tokens] },
    ],
  };
}

/** COS pledge mining, funded by the ecosystem's vault. */
function pledgeCreation(pledges: PledgeParameters): Creation {
  return {
    name: "COSStaking",
    args: ({ COSToken, EcosystemVault }) => [COSToken, EcosystemVault, pledges],
  };
}

/** The validators' bonds, before the registry that needs them. */
function delegationCreation(delegation: DelegationParameters): Creation {
  return {
    name: "Delegation",
    args: ({ AccessManager, COSToken, EcosystemVault }) => [
      AccessManager,
      { cos: COSToken, vault: EcosystemVault, ...delegation },
    ],
  };
}

/** Creation of the contract that releases the ecosystem's budget to the validators and their delegators. */
function releaseCreation({ release: { budget, start } }: TokenParameters): Creation {
  return {
    name: "ReleaseSchedule",
    args: ({ AccessManager, COSToken, EcosystemVault, Delegation }) => [
      AccessManager,
      COSToken,
      EcosystemVault,
      budget,
      start,
      Delegation,
    ],
  };
}

/** The validators' deposits, the validators, and who judges and counts them. */
function validatorCreations(registry: RegistryParameters): readonly Creation[] {
  const { nodes, treasury, genesisOperators, renewAfter, votingSeconds, admissionBps, liveness } = registry;
  return [
    {
      name: "NodeStaking",
      args: ({ AccessManager, COSToken, EcosystemVault }) => [
        AccessManager,
        COSToken,
        EcosystemVault,
        { ...nodes, treasury, genesisOperators },
      ],
    },
    {
      name: "ValidatorRegistry",
      args: ({ AccessManager, Gateway, NodeStaking, Delegation }) => {
        const params = { nodes: NodeStaking, delegation: Delegation, renewAfter, votingSeconds, admissionBps };
        return [AccessManager, Gateway, params];
      },
    },
    { name: "Slashing", args: ({ ValidatorRegistry }) => [ValidatorRegistry] },
    {
      name: "Liveness",
      args: ({ ValidatorRegistry, ReleaseSchedule }) => [
        ValidatorRegistry,
        ReleaseSchedule,
        liveness.slots,
        liveness.grace,
      ],
    },
  ];
}

/** COS, after those that it is minted to and before those that give it out. */
function tokenCreations({ vesting }: TokenParameters): readonly Creation[] {
  const vault = ({ AccessManager }: Addresses): readonly unknown[] => [AccessManager];
  const wallet = (name: ContractName, group: keyof typeof vesting): Creation => {
    const { beneficiary, start, duration, cliff } = vesting[group];
    return { name, args: () => [beneficiary, start, duration, cliff] };
  };
  return [
    { name: "EcosystemVault", args: vault },
    { name: "AirdropVault", args: vault },
    wallet("ContributorsVesting", "contributors"),
    wallet("AdvisorsVesting", "advisors"),
    wallet("InvestorsVesting", "investors"),
    {
      name: "COSToken",
      args: (addresses) => {
        const table = COS_SHARES.map(({ holder, bps }) => ({
          vault: addresses[holder],
          amount: (COS_SUPPLY * bps) / 10_000n,
        }));
        return [table];
      },
    },
    {
      name: "MerkleAirdrop",
      args: ({ AccessManager, COSToken, AirdropVault }) => [AccessManager, COSToken, AirdropVault],
    },
  ];
}
