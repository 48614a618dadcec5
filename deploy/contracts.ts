import { readFile } from "node:fs/promises";
import { basename, join, resolve } from "node:path";
import { Contract, Interface, type ContractRunner, type InterfaceAbi } from "ethers";
import type {
  AccessManager,
  BlobSegments,
  BridgedItems,
  COSStaking,
  COSToken,
  CalldataSegments,
  CertificateSlashing,
  ConsumptionMining,
  Delegation,
  Distributions,
  Files,
  GameAssets,
  GameEngine,
  GameQuests,
  GameRegistry,
  GameRevenue,
  Gateway,
  ItemLockbox,
  LiarsDice,
  Liveness,
  Lockbox,
  Marketplace,
  MerkleAirdrop,
  Mutual,
  Names,
  NodeStaking,
  Polls,
  QSC,
  QSCFactory,
  ReleaseSchedule,
  RevenueSplitter,
  RockPaperScissors,
  Rollup,
  RollupVault,
  RollupVerifier,
  SavingsModule,
  SessionExecutor,
  Slashing,
  StakeGovernor,
  StateChannels,
  TicTacToe,
  ValidatorRegistry,
  Vault,
  Vesting,
  VestingFactory,
  World,
} from "../typechain-types";
import { DeploymentError } from "./deploymentError";

/**
 * Every contract that a deployment creates; `QSC`, which the factory creates; and `Lockbox`, of which each existing token
 * has its own. Other contracts that are created more than once have a name for each use.
 */
export interface ContractTypes {
  AccessManager: AccessManager;
  Gateway: Gateway;
  EcosystemVault: Vault;
  AirdropVault: Vault;
  ContributorsVesting: Vesting;
  AdvisorsVesting: Vesting;
  InvestorsVesting: Vesting;
  COSToken: COSToken;
  MerkleAirdrop: MerkleAirdrop;
  ReleaseSchedule: ReleaseSchedule;
  COSStaking: COSStaking;
  NodeStaking: NodeStaking;
  Delegation: Delegation;
  RevenueSplitter: RevenueSplitter;
  ValidatorRegistry: ValidatorRegistry;
  Slashing: Slashing;
  Liveness: Liveness;
  GameRegistry: GameRegistry;
  GameRevenue: GameRevenue;
  GameEngine: GameEngine;
  GameAssets: GameAssets;
  GameQuests: GameQuests;
  ItemLockbox: ItemLockbox;
  BridgedItems: BridgedItems;
  Marketplace: Marketplace;
  StateChannels: StateChannels;
  TicTacToe: TicTacToe;
  RockPaperScissors: RockPaperScissors;
  LiarsDice: LiarsDice;
  SessionExecutor: SessionExecutor;
  RollupVerifier: RollupVerifier;
  CalldataSegments: CalldataSegments;
  BlobSegments: BlobSegments;
  Rollup: Rollup;
  RollupVault: RollupVault;
  CertificateSlashing: CertificateSlashing;
  World: World;
  Files: Files;
  Mutual: Mutual;
  ConsumptionMining: ConsumptionMining;
  Names: Names;
  SavingsModule: SavingsModule;
  VestingFactory: VestingFactory;
  StakeGovernor: StakeGovernor;
  Polls: Polls;
  QSCFactory: QSCFactory;
  Distributions: Distributions;
  QSC: QSC;
  Lockbox: Lockbox;
}

export type ContractName = keyof ContractTypes;

const SOURCES: Readonly<Record<ContractName, string>> = {
  AccessManager: "@openzeppelin/contracts/access/manager/AccessManager.sol",
  Gateway: "contracts/crosschain/Gateway.sol",
  EcosystemVault: "contracts/token/Vault.sol",
  AirdropVault: "contracts/token/Vault.sol",
  ContributorsVesting: "contracts/token/Vesting.sol",
  AdvisorsVesting: "contracts/token/Vesting.sol",
  InvestorsVesting: "contracts/token/Vesting.sol",
  COSToken: "contracts/token/COSToken.sol",
  MerkleAirdrop: "contracts/token/MerkleAirdrop.sol",
  ReleaseSchedule: "contracts/token/ReleaseSchedule.sol",
  COSStaking: "contracts/staking/COSStaking.sol",
  NodeStaking: "contracts/staking/NodeStaking.sol",
  Delegation: "contracts/validators/Delegation.sol",
  RevenueSplitter: "contracts/staking/RevenueSplitter.sol",
  ValidatorRegistry: "contracts/validators/ValidatorRegistry.sol",
  Slashing: "contracts/validators/Slashing.sol",
  Liveness: "contracts/validators/Liveness.sol",
  GameRegistry: "contracts/game/GameRegistry.sol",
  GameRevenue: "contracts/game/GameRevenue.sol",
  GameEngine: "contracts/game/GameEngine.sol",
  GameAssets: "contracts/game/GameAssets.sol",
  GameQuests: "contracts/game/GameQuests.sol",
  ItemLockbox: "contracts/apps/items/ItemLockbox.sol",
  BridgedItems: "contracts/apps/items/BridgedItems.sol",
  Marketplace: "contracts/game/Marketplace.sol",
  StateChannels: "contracts/game/StateChannels.sol",
  TicTacToe: "contracts/game/samples/TicTacToe.sol",
  RockPaperScissors: "contracts/game/samples/RockPaperScissors.sol",
  LiarsDice: "contracts/game/samples/LiarsDice.sol",
  SessionExecutor: "contracts/layer2/SessionExecutor.sol",
  RollupVerifier: "contracts/layer2/RollupVerifier.sol",
  CalldataSegments: "contracts/layer2/CalldataSegments.sol",
  BlobSegments: "contracts/layer2/BlobSegments.sol",
  Rollup: "contracts/layer2/Rollup.sol",
  RollupVault: "contracts/layer2/RollupVault.sol",
  CertificateSlashing: "contracts/layer2/CertificateSlashing.sol",
  World: "contracts/apps/world/World.sol",
  Files: "contracts/apps/world/Files.sol",
  Mutual: "contracts/apps/cover/Mutual.sol",
  ConsumptionMining: "contracts/apps/mining/ConsumptionMining.sol",
  Names: "contracts/apps/people/Names.sol",
  SavingsModule: "contracts/apps/people/SavingsModule.sol",
  VestingFactory: "contracts/token/VestingFactory.sol",
  StakeGovernor: "contracts/apps/governance/StakeGovernor.sol",
  Polls: "contracts/apps/polls/Polls.sol",
  QSCFactory: "contracts/qsc/QSCFactory.sol",
  Distributions: "contracts/apps/distribution/Distributions.sol",
  QSC: "contracts/qsc/QSC.sol",
  Lockbox: "contracts/qsc/Lockbox.sol",
};

/** Any contract of the build, as `path:Name`. */
export type QualifiedName = `${string}:${string}`;

export const CONTRACT_NAMES = Object.keys(SOURCES) as readonly ContractName[];

/** The source file, as the compiler names it. */
export function sourceOf(name: ContractName): string {
  return SOURCES[name];
}

/** The name that the compiler knows: that of the source file. */
export function compiledName(name: ContractName): string {
  return basename(SOURCES[name], ".sol");
}

export interface ContractArtifact {
  readonly abi: InterfaceAbi;
  /** Creation code without constructor arguments. */
  readonly bytecode: string;
  /** Code that the chain will have, immutables zero. */
  readonly deployedBytecode?: string;
}

/** Loads a compiled contract by its name. */
export type ArtifactSource = (name: ContractName) => Promise<ContractArtifact>;

/** Artifacts of the build, read without Hardhat. */
export function buildArtifacts(root = resolve(__dirname, "../artifacts")): ArtifactSource {
  const known = new Map<ContractName, Promise<ContractArtifact>>();
  const read = async (name: ContractName): Promise<ContractArtifact> => {
    const file = join(root, SOURCES[name], `${compiledName(name)}.json`);
    try {
      return JSON.parse(await readFile(file, "utf8")) as ContractArtifact;
    } catch (cause) {
      throw new DeploymentError(`${file} cannot be read. Run \`npx hardhat compile\` first.`, { cause });
    }
  };
  return (name) => {
    const artifact = known.get(name) ?? read(name);
    known.set(name, artifact);
    return artifact;
  };
}

/** By the text of their ABI. */
const INTERFACES = new Map<string, Interface>();

/** Parses an ABI, once per process: that takes milliseconds, and a deployment needs each one many times. */
export function interfaceOf(abi: InterfaceAbi): Interface {
  const text = JSON.stringify(abi);
  const known = INTERFACES.get(text) ?? new Interface(abi);
  INTERFACES.set(text, known);
  return known;
}

export async function connect<Name extends ContractName>(
  name: Name,
  address: string,
  runner: ContractRunner,
  artifacts: ArtifactSource,
): Promise<ContractTypes[Name]> {
  const { abi } = await artifacts(name);
  return new Contract(address, interfaceOf(abi), runner) as unknown as ContractTypes[Name];
}
