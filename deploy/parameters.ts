import { id } from "ethers";
import type { Rotation } from "../protocol/crosschain/header";
import { sortSigners } from "../protocol/crosschain/quorum";
import { DAY, HOUR, MINUTE } from "../protocol/durations";
import { readApplications, type AppParameters } from "./applications";
import { EnvironmentReader, type Environment } from "./parameters/environment";
import { BSC_CHAIN_ID, isLocalChain } from "../protocol/chains";
import { readAccount } from "./parameters/accounts";
import type { CoreParameters } from "./parameters/coreParameters";
import { LOCAL_GAMES, readGames } from "./parameters/games";
import { LANE_FEES, LANE_LIMITS, LOCAL_LANE_LIMITS, NO_FEES, readLanes, type LaneParameters } from "./parameters/lanes";
import { localRollup, readRollup, type RollupParameters } from "./parameters/layer2";
import { Problems } from "./parameters/problems";
import { LOCAL_COS_STAKING, MAX_YEARLY_BPS, localRevenue, readCosStaking, readRevenue } from "./parameters/staking";
import { LOCAL_START, localToken, readToken } from "./parameters/token";
import {
  LOCAL_REGISTRY,
  LOCAL_REWARD_EPOCH,
  corePriceOf,
  readDelegation,
  readRegistry,
  type RegistryParameters,
} from "./parameters/validators";
import { parseTime } from "../protocol/input/time";

/** The default value of `DEPLOYMENT_SALT`. */
export const DEFAULT_SALT = "gamenet";

/** Everything that a deployment on one chain depends on, apart from the compiled contracts and the deployer. */
export interface DeploymentParameters extends CoreParameters {
  /** The optional applications to deploy, each with its own parameters. */
  readonly apps: AppParameters;
}

const NO_GENESIS: Rotation = { epoch: 0n, validUntil: 0n, signers: [] };

const LOCAL = {
  salt: id(DEFAULT_SALT),
  // Four signers can tolerate one faulty signer, because the quorum is three.
  minSigners: 4n,
  // These times are short enough to observe, and long enough that two signer rotations never overlap.
  rotationDelay: 20n,
  overlap: 10n,
  allowEoaMultisig: true,
  // The delays are short but not zero, so that multisig operations are exercised with a real delay.
  delays: { admin: MINUTE, lanes: MINUTE, timelock: MINUTE },
  confirmations: 1,
  pollMs: 20,
} as const;

/**
 * The execution delays on a live network. ADMIN's is longer than the 15 days that it takes to withdraw a delegation, so
 * users who disagree with a change of roles can leave before it takes effect.
 */
export const LIVE_DELAYS = { admin: 16n * DAY, lanes: DAY, timelock: 2n * DAY } as const;

const LIVE = {
  salt: id(DEFAULT_SALT),
  minSigners: 4n,
  // This is half of the registry's minimum time between two signer sets, so it never delays an honest rotation.
  rotationDelay: 6n * HOUR,
  // The overlap leaves time to deliver lane headers that were signed just before a rotation.
  overlap: HOUR,
  delays: LIVE_DELAYS,
  // Five blocks are more than BSC's fast finality needs.
  confirmations: 5,
  pollMs: 500,
} as const;

export interface LocalChoice {
  readonly chainId: bigint;
  readonly multisig: string;
  readonly guardian: string;
  /** The security council. Defaults to the multisig. */
  readonly council?: string;
  readonly network?: string;
  /** The initial validator operators for the home chain, or the initial signer set for a remote chain. */
  readonly genesis: { readonly operators: readonly string[] } | Rotation;
  readonly lanes?: readonly LaneParameters[];
  readonly salt?: string;
  /** The Unix time, in seconds, at which vesting starts. */
  readonly start?: bigint;
  /** The account that can post layer 2 batches at any time. If omitted, no sequencer is admitted. */
  readonly sequencer?: string;
}

/** Returns the deployment parameters for a local development chain. */
export function localParameters(choice: LocalChoice): DeploymentParameters {
  const { genesis, multisig } = choice;
  const home = "operators" in genesis;
  return {
    ...LOCAL,
    network: choice.network ?? `local-${choice.chainId}`,
    chainId: choice.chainId,
    live: false,
    salt: choice.salt ?? LOCAL.salt,
    registry: home ? { ...LOCAL_REGISTRY, treasury: multisig, genesisOperators: genesis.operators } : undefined,
    token: home ? localToken(multisig, choice.start ?? LOCAL_START) : undefined,
    cosStaking: home ? LOCAL_COS_STAKING : undefined,
    delegation: home
      ? { treasury: multisig, community: multisig, epochSeconds: LOCAL_REWARD_EPOCH, maxYearlyBps: MAX_YEARLY_BPS }
      : undefined,
    revenue: home ? localRevenue(multisig) : undefined,
    games: home ? LOCAL_GAMES : undefined,
    rollup: home ? localRollup(choice.chainId, multisig, choice.sequencer) : undefined,
    apps: readApplications(new EnvironmentReader({}), { isHome: home, isLive: false }),
    genesis: home ? NO_GENESIS : genesis,
    multisig,
    guardian: choice.guardian,
    council: choice.council ?? multisig,
    lanes: choice.lanes ?? [],
  };
}

/**
 * Returns the deployment parameters for a public chain. Values that differ between deployments are read from the
 * environment.
 *
 * @throws DeploymentError with a line for each value that is missing or malformed.
 */
export function liveParameters(network: string, chainId: bigint, environment: Environment): DeploymentParameters {
  const problems = new Problems();
  const parameters = readLiveParameters(network, chainId, new EnvironmentReader(environment, problems.unreadable));
  problems.throwIfAny();
  return parameters;
}

/** Like {@link liveParameters}, but leaves it to the reader what happens to a missing or malformed value. */
export function readLiveParameters(network: string, chainId: bigint, read: EnvironmentReader): DeploymentParameters {
  const home = read.flag("HOME_CHAIN", network !== "custom");
  const salt = read.optional("DEPLOYMENT_SALT");
  const multisig = read.address("MULTISIG", "the multisig that holds the roles after the deployment");
  const guardian = read.address("GUARDIAN", "the account that may pause lanes without a delay");
  const council = read.address("SECURITY_COUNCIL", "the multisig that may cancel any scheduled call");
  const readByKind = read.dependingOn("HOME_CHAIN");
  const registry = home ? readRegistry(readByKind, multisig) : undefined;
  return {
    ...LIVE,
    network,
    chainId,
    live: true,
    salt: salt === undefined ? LIVE.salt : id(salt),
    minSigners: read.integer("MIN_SIGNERS", LIVE.minSigners),
    registry,
    token: home ? readToken(readByKind) : undefined,
    cosStaking: home ? readCosStaking(read) : undefined,
    delegation: home ? readDelegation(read, multisig) : undefined,
    revenue: home ? readRevenue(read, multisig) : undefined,
    games: home ? readGames(read) : undefined,
    rollup: registry && withUsualBond(readRollup(read, multisig), read, registry),
    apps: readApplications(readByKind, { isHome: home, isLive: true, isMainnet: chainId === BSC_CHAIN_ID }),
    genesis: home ? NO_GENESIS : readGenesis(readByKind),
    multisig,
    allowEoaMultisig: read.flag("ALLOW_EOA_MULTISIG", false),
    guardian,
    council,
    lanes: readLanes(read, LANE_LIMITS, LANE_FEES),
  };
}

/** Returns the settings that have no default on a public chain. Of `settings`, only `HOME_CHAIN` matters. */
export function requiredSettings(network: string, chainId: bigint, { HOME_CHAIN }: Environment): readonly string[] {
  const missing = new Problems();
  readLiveParameters(network, chainId, new EnvironmentReader({ HOME_CHAIN }, missing.unreadable));
  return missing.keys;
}

/** A sequencer's bond is the price of a core node, unless `SEQUENCER_BOND` is set. */
function withUsualBond(
  rollup: RollupParameters,
  read: EnvironmentReader,
  { nodes }: RegistryParameters,
): RollupParameters {
  return read.optional("SEQUENCER_BOND") === undefined ? { ...rollup, bond: corePriceOf(nodes) } : rollup;
}

/** The accounts of a local development node that are used for roles that the environment does not assign. */
export interface LocalAccounts {
  readonly multisig: string;
  readonly guardian: string;
  readonly operators: readonly string[];
  readonly sequencer: string;
}

/**
 * Returns the deployment parameters for a Hardhat network. A local chain gets the local defaults, and any other chain
 * gets its values from `read`.
 */
export function parametersOf(
  network: string,
  chainId: bigint,
  read: EnvironmentReader,
  accounts: LocalAccounts,
): DeploymentParameters {
  if (!isLocalChain(chainId)) return readLiveParameters(network, chainId, read);
  const home = read.flag("HOME_CHAIN", read.optional("GENESIS_EPOCH") === undefined);
  const multisig = readAccount(read, "MULTISIG", accounts.multisig);
  const choice = {
    network,
    chainId,
    multisig,
    guardian: readAccount(read, "GUARDIAN", accounts.guardian),
    council: readAccount(read, "SECURITY_COUNCIL", multisig),
    sequencer: readAccount(read, "SEQUENCER", accounts.sequencer),
    genesis: home ? { operators: accounts.operators } : readGenesis(read),
    lanes: readLanes(read, LOCAL_LANE_LIMITS, NO_FEES),
  };
  const apps = readApplications(read, { isHome: home, isLive: false });
  return { ...localParameters(choice), apps };
}

function readGenesis(read: EnvironmentReader): Rotation {
  return {
    epoch: read.integer("GENESIS_EPOCH", "the number of the home chain's current epoch"),
    validUntil: read.integer(
      "GENESIS_VALID_UNTIL",
      "the Unix timestamp, in seconds, at which the home chain's current epoch expires",
      parseTime,
    ),
    signers: sortSigners(read.addresses("GENESIS_SIGNERS", "the signers of the home chain's current epoch")),
  };
}
