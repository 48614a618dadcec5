import type { Provider, Signer } from "ethers";
import { buildArtifacts, connect, type ArtifactSource, type ContractName, type ContractTypes } from "../contracts";
import { DeploymentError } from "../deploymentError";
import type { VestingGroup } from "../parameters/token";
import type { DeploymentFile } from "./deploymentFile";

/** The contracts of a deployed chain. Those that may be undefined are on the home chain only, unless they say otherwise. */
export interface DeployedContracts {
  readonly deploymentFile: DeploymentFile;
  readonly accessManager: ContractTypes["AccessManager"];
  readonly gateway: ContractTypes["Gateway"];
  readonly qscFactory: ContractTypes["QSCFactory"];
  /** On any chain with the optional part `tokens`. */
  readonly distributions: ContractTypes["Distributions"] | undefined;
  readonly validatorRegistry: ContractTypes["ValidatorRegistry"] | undefined;
  readonly slashing: ContractTypes["Slashing"] | undefined;
  readonly liveness: ContractTypes["Liveness"] | undefined;
  readonly nodeStaking: ContractTypes["NodeStaking"] | undefined;
  readonly token: TokenContracts | undefined;
  readonly cosStaking: ContractTypes["COSStaking"] | undefined;
  readonly delegation: ContractTypes["Delegation"] | undefined;
  readonly revenueSplitter: ContractTypes["RevenueSplitter"] | undefined;
  readonly world: ContractTypes["World"] | undefined;
  readonly files: ContractTypes["Files"] | undefined;
  readonly names: ContractTypes["Names"] | undefined;
  /** On the home chain, if the deployment has this part. */
  readonly mining: ContractTypes["ConsumptionMining"] | undefined;
  readonly governor: ContractTypes["StakeGovernor"] | undefined;
  readonly mutual: ContractTypes["Mutual"] | undefined;
  readonly polls: ContractTypes["Polls"] | undefined;
  readonly games: GameContracts | undefined;
  readonly rollup: RollupContracts | undefined;
}

/** Layer 2. */
export interface RollupContracts {
  readonly rollup: ContractTypes["Rollup"];
  readonly vault: ContractTypes["RollupVault"];
  readonly verifier: ContractTypes["RollupVerifier"];
  readonly calldataSegments: ContractTypes["CalldataSegments"];
  readonly blobSegments: ContractTypes["BlobSegments"];
  readonly certificateSlashing: ContractTypes["CertificateSlashing"];
}

/** Games, and what they earn. */
export interface GameContracts {
  readonly registry: ContractTypes["GameRegistry"];
  readonly revenue: ContractTypes["GameRevenue"];
  readonly engine: ContractTypes["GameEngine"];
  readonly assets: ContractTypes["GameAssets"];
  readonly quests: ContractTypes["GameQuests"];
  readonly marketplace: ContractTypes["Marketplace"];
  readonly channels: ContractTypes["StateChannels"];
}

/** COS and who holds it. */
export interface TokenContracts {
  readonly cos: ContractTypes["COSToken"];
  readonly ecosystemVault: ContractTypes["EcosystemVault"];
  readonly airdropVault: ContractTypes["AirdropVault"];
  readonly vesting: Readonly<Record<VestingGroup, ContractTypes["ContributorsVesting"]>>;
  readonly airdrop: ContractTypes["MerkleAirdrop"];
  readonly releaseSchedule: ContractTypes["ReleaseSchedule"];
}

type Connect = <Name extends ContractName>(name: Name) => Promise<ContractTypes[Name]>;

const gamesOf = async (contract: Connect): Promise<GameContracts> => ({
  registry: await contract("GameRegistry"),
  revenue: await contract("GameRevenue"),
  engine: await contract("GameEngine"),
  assets: await contract("GameAssets"),
  quests: await contract("GameQuests"),
  marketplace: await contract("Marketplace"),
  channels: await contract("StateChannels"),
});

/** Connects to what a record names. */
export async function connectContracts(
  deploymentFile: DeploymentFile,
  runner: Signer | Provider,
  artifacts: ArtifactSource = buildArtifacts(),
): Promise<DeployedContracts> {
  const address = (name: ContractName): string => {
    const found = deploymentFile.contracts[name]?.address;
    if (found === undefined) {
      throw new DeploymentError(
        `${name} is not deployed on ${deploymentFile.network}. Run \`npx hardhat deploy\` first.`,
      );
    }
    return found;
  };
  const contract: Connect = (name) => connect(name, address(name), runner, artifacts);
  const ifDeployed = async <Name extends ContractName>(name: Name): Promise<ContractTypes[Name] | undefined> =>
    deploymentFile.contracts[name] === undefined ? undefined : contract(name);
  return {
    deploymentFile,
    accessManager: await contract("AccessManager"),
    gateway: await contract("Gateway"),
    qscFactory: await contract("QSCFactory"),
    distributions: await ifDeployed("Distributions"),
    validatorRegistry: await ifDeployed("ValidatorRegistry"),
    slashing: await ifDeployed("Slashing"),
    liveness: await ifDeployed("Liveness"),
    nodeStaking: await ifDeployed("NodeStaking"),
    delegation: await ifDeployed("Delegation"),
    revenueSplitter: await ifDeployed("RevenueSplitter"),
    cosStaking: await ifDeployed("COSStaking"),
    world: await ifDeployed("World"),
    files: await ifDeployed("Files"),
    names: await ifDeployed("Names"),
    mining: await ifDeployed("ConsumptionMining"),
    governor: await ifDeployed("StakeGovernor"),
    games: deploymentFile.contracts.GameRegistry === undefined ? undefined : await gamesOf(contract),
    mutual: await ifDeployed("Mutual"),
    polls: await ifDeployed("Polls"),
    rollup:
      deploymentFile.contracts.Rollup === undefined
        ? undefined
        : {
            rollup: await contract("Rollup"),
            vault: await contract("RollupVault"),
            verifier: await contract("RollupVerifier"),
            calldataSegments: await contract("CalldataSegments"),
            blobSegments: await contract("BlobSegments"),
            certificateSlashing: await contract("CertificateSlashing"),
          },
    token:
      deploymentFile.contracts.COSToken === undefined
        ? undefined
        : {
            cos: await contract("COSToken"),
            ecosystemVault: await contract("EcosystemVault"),
            airdropVault: await contract("AirdropVault"),
            vesting: {
              contributors: await contract("ContributorsVesting"),
              advisors: await contract("AdvisorsVesting"),
              investors: await contract("InvestorsVesting"),
            },
            airdrop: await contract("MerkleAirdrop"),
            releaseSchedule: await contract("ReleaseSchedule"),
          },
  };
}
