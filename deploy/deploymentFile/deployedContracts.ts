import type { Provider, Signer } from "ethers";
import { taskCommand } from "../../runtime/hints";
import { APPLICATIONS } from "../applications";
import {
  buildArtifacts,
  connect,
  nameOf,
  type ArtifactSource,
  type ContractName,
  type ContractTypes,
  type Contracts,
} from "../contracts";
import { DeploymentError } from "../deploymentError";
import type { DeploymentFile } from "./deploymentFile";

/** Maps property names to the names of the contracts that those properties hold. */
type Group = Readonly<Record<string, ContractName>>;
type Connected<Names extends Group> = { readonly [Property in keyof Names]: ContractTypes[Names[Property]] };
type IfDeployed<Properties> = { readonly [Property in keyof Properties]: Properties[Property] | undefined };

const EVERY_CHAIN = { accessManager: "AccessManager", gateway: "Gateway", qscFactory: "QSCFactory" } as const;
const STAKING = {
  validatorRegistry: "ValidatorRegistry",
  slashing: "Slashing",
  liveness: "Liveness",
  nodeStaking: "NodeStaking",
  cosStaking: "COSStaking",
  delegation: "Delegation",
  revenueSplitter: "RevenueSplitter",
} as const;
const TOKEN = {
  cos: "COSToken",
  ecosystemVault: "EcosystemVault",
  airdropVault: "AirdropVault",
  airdrop: "MerkleAirdrop",
  releaseSchedule: "ReleaseSchedule",
} as const;
const VESTING = {
  contributors: "ContributorsVesting",
  advisors: "AdvisorsVesting",
  investors: "InvestorsVesting",
} as const;
const RESERVES = { ecosystem: "EcosystemVesting", airdrop: "AirdropVesting" } as const;
const GAMES = {
  registry: "GameRegistry",
  revenue: "GameRevenue",
  engine: "GameEngine",
  assets: "GameAssets",
  quests: "GameQuests",
  marketplace: "Marketplace",
  channels: "StateChannels",
} as const;
const ROLLUP = {
  rollup: "Rollup",
  vault: "RollupVault",
  verifier: "RollupVerifier",
  calldataSegments: "CalldataSegments",
  blobSegments: "BlobSegments",
  certificateSlashing: "CertificateSlashing",
} as const;

/** The applications' contracts, under the `property` that their rows declare. */
type AppNames = {
  readonly [
    Name in ContractName as Contracts[Name] extends { readonly property: infer Property extends string }
      ? Property
      : never
  ]: Name;
};
const APPS = Object.fromEntries(
  APPLICATIONS.flatMap(({ contracts }) => Object.values(contracts)).flatMap((row) =>
    row.property === undefined ? [] : [[row.property, nameOf(row)] as const],
  ),
) as AppNames;

export type RollupContracts = Connected<typeof ROLLUP>;
export type GameContracts = Connected<typeof GAMES>;
export type TokenContracts = Connected<typeof TOKEN> & {
  readonly vesting: Connected<typeof VESTING>;
  /** The vesting wallets whose beneficiaries are the vaults. */
  readonly reserves: Connected<typeof RESERVES>;
};

/**
 * The contracts of a deployed chain. Core contracts that can be undefined exist only on the home chain. An
 * application's contracts are undefined if the deployment left that application out.
 */
export interface DeployedContracts
  extends Connected<typeof EVERY_CHAIN>, IfDeployed<Connected<typeof STAKING>>, IfDeployed<Connected<AppNames>> {
  readonly deploymentFile: DeploymentFile;
  readonly token: TokenContracts | undefined;
  readonly games: GameContracts | undefined;
  readonly rollup: RollupContracts | undefined;
}

/** Connects to the contracts in a deployment file. Throws a `DeploymentError` if the core is incomplete. */
export async function connectContracts(
  deploymentFile: DeploymentFile,
  runner: Signer | Provider,
  artifacts: ArtifactSource = buildArtifacts(),
): Promise<DeployedContracts> {
  const { contracts, network } = deploymentFile;
  const ifDeployed = async <Names extends Group>(names: Names): Promise<IfDeployed<Connected<Names>>> => {
    const entries = Object.entries(names).map(async ([property, name]) => {
      const address = contracts[name]?.address;
      return [property, address === undefined ? undefined : await connect(name, address, runner, artifacts)] as const;
    });
    return Object.fromEntries(await Promise.all(entries)) as IfDeployed<Connected<Names>>;
  };
  const all = async <Names extends Group>(names: Names): Promise<Connected<Names>> => {
    const missing = Object.values(names).find((name) => contracts[name] === undefined);
    if (missing !== undefined) {
      throw new DeploymentError(`${missing} is not deployed on ${network}. Run \`${taskCommand("deploy")}\` first.`);
    }
    return (await ifDeployed(names)) as Connected<Names>;
  };
  return {
    deploymentFile,
    ...(await all(EVERY_CHAIN)),
    ...(await ifDeployed(STAKING)),
    ...(await ifDeployed(APPS)),
    games: contracts.GameRegistry && (await all(GAMES)),
    rollup: contracts.Rollup && (await all(ROLLUP)),
    token: contracts.COSToken && { ...(await all(TOKEN)), vesting: await all(VESTING), reserves: await all(RESERVES) },
  };
}
