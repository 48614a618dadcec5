import { dirname, resolve } from "node:path";
import type { z } from "zod";
import { defaultAckDelayMs, isBsc, isLocalChain, defaultMinGasPrice } from "../../protocol/chains";
import type { LaneEnds } from "../../protocol/crosschain/hashChain";
import type { ChainConfig, RelayerConfig, RollupConfig, SequencerConfig } from "../config/config";
import type { KeySource } from "../../runtime/config/keystore";
import type { StoreLocation } from "../../runtime/sql/sqlEngine";
import { validateConflicts, type ConfigRule } from "../config/configConflicts";
import { withDeployments, type ConfigDocument } from "../config/configDocument";
import { documentSchema, type ConfigFile } from "../config/configSchema";
import { forksOf } from "../config/finalityConfig";
import { endpointOf, majorityOf } from "../../runtime/config/endpointRules";
import { configError, loadSettings, parseSettings } from "../../runtime/config/settings";
import { describeError } from "../../runtime/errors";
import { mapPostgresFiles } from "../../runtime/sql/postgresUrl";
import { validateCassini } from "../cassini/cassiniConfig";
import { sequencerSchema } from "../config/sequencerSchema";
import { submitsEvidenceByDefault, validateEvidence } from "../evidence/evidenceConfig";
import { validateRollup } from "../layer2/layer2Config";
import { validateSequencer, validateSharedLog } from "../layer2/sequencer/sequencerConfig";
import { validateWatchtower } from "../watchtower/watchtowerConfig";
import { variableValue } from "../../protocol/input/variable";

/** Environment variables that override settings in the configuration file. */
export type ConfigEnvironment = Readonly<
  Partial<Record<"DATABASE_URL" | "RELAYER_SIGNER_PASSWORD_FILE" | "RELAYER_SENDER_PASSWORD_FILE", string>>
>;

const RULES: readonly ConfigRule[] = [
  validateConflicts,
  validateCassini,
  validateWatchtower,
  validateRollup,
  validateSequencer,
  validateSharedLog,
  validateEvidence,
];

/** Reads and parses a configuration file. */
export function loadConfig(path: string, environment: ConfigEnvironment): RelayerConfig {
  return loadSettings(path, "relayer", (text) => parseConfig(text, dirname(resolve(path)), environment));
}

/**
 * Parses a configuration file and reads the deployment files that it refers to. Relative paths are resolved against
 * `directory`.
 * @throws CONFIG_INVALID if the configuration is invalid.
 */
export function parseConfig(text: string, directory: string, environment: ConfigEnvironment = {}): RelayerConfig {
  return resolveConfig(parseSettings(documentSchema, text), directory, environment);
}

/** Like {@link parseConfig}, for values that are parsed already. */
export function resolveConfig(file: ConfigFile, directory: string, environment: ConfigEnvironment = {}): RelayerConfig {
  const given = withDeployments(file, directory);
  const problems: string[] = [];
  for (const rule of RULES) rule(given, (path, message) => problems.push(`${path.join(".")}: ${message}`));
  if (problems.length > 0) throw configError(problems);
  const chains = given.chains.map(chainFrom);
  const chainNamed = (name: string): ChainConfig => chains.find((chain) => chain.name === name) as ChainConfig;
  const rollup = rollupOf(given, directory);
  return freeze({
    directory: resolve(directory),
    operator: given.operator,
    roles: given.roles,
    rollup,
    send: given.send,
    submitEvidence: given.submitEvidence ?? submitsEvidenceByDefault(given),
    isEvidenceDefault: given.submitEvidence === undefined,
    chains,
    lanes: given.lanes.flatMap(([one, other]) => lanesOf(chainNamed(one), chainNamed(other))),
    signer: keyOf(given.signer, variableValue(environment.RELAYER_SIGNER_PASSWORD_FILE), directory),
    ...(given.nextSigner && { nextSigner: keyOf(given.nextSigner, undefined, directory) }),
    sender: keyOf(given.sender, variableValue(environment.RELAYER_SENDER_PASSWORD_FILE), directory),
    store: storeOf(given.store, variableValue(environment.DATABASE_URL), rollup?.sequencer, directory),
    api: { ...given.api, publicUrl: given.api.publicUrl },
    peers: given.peers,
    logLevel: given.logLevel,
  });
}

/** Builds a chain's configuration from its deployment file and the defaults for its chain ID. */
export function chainFrom(given: ConfigDocument["chains"][number]): ChainConfig {
  const { minGasPriceGwei, maxGasPriceGwei, maxBlobGasPriceGwei, finalWithinSeconds, rpcUrls, ...rest } = given;
  const { contracts } = given;
  const endpoints = rpcUrls.map(endpointOf);
  return {
    ...rest,
    ...(given.quorumFallback && { votes: undefined }),
    forks: forksOf(given.chainId, given.forks),
    ackDelayMs: given.ackDelayMs ?? defaultAckDelayMs(given.chainId),
    finalWithinSeconds: finalWithinSeconds ?? usualFinality(given.chainId),
    gateway: contracts.Gateway.address,
    startBlock: BigInt(contracts.Gateway.block),
    endpoints,
    quorum: given.quorum ?? majorityOf(endpoints),
    minGasPrice: minGasPriceGwei ?? defaultMinGasPrice(given.chainId),
    maxGasPrice: maxGasPriceGwei,
    maxBlobGasPrice: maxBlobGasPriceGwei,
    accessManager: contracts.AccessManager?.address,
    registry: contracts.ValidatorRegistry?.address,
    liveness: contracts.Liveness?.address,
    stateChannels: contracts.StateChannels?.address,
    payout: given.payout?.toLowerCase(),
  };
}

/**
 * Returns the default for `finalWithinSeconds`, the maximum age of a chain's latest finalized block before the chain
 * counts as stalled. BSC finalizes within a second, and other chains (Ethereum and its rollups) within half an hour.
 * Local chains produce blocks on demand, so they have no limit.
 */
function usualFinality(chainId: bigint): number | undefined {
  if (isLocalChain(chainId)) return undefined;
  return isBsc(chainId) ? 60 : 3_600;
}

/** The lanes between two chains, in both directions. */
function lanesOf(one: ChainConfig, other: ChainConfig): readonly LaneEnds[] {
  return [[one, other] as const, [other, one] as const].map(([source, target]) => ({
    sourceChainId: source.chainId,
    sourceGateway: source.gateway,
    targetChainId: target.chainId,
    targetGateway: target.gateway,
  }));
}

function rollupOf({ rollup, roles }: ConfigDocument, directory: string): RollupConfig | undefined {
  if (rollup === undefined) return undefined;
  const { snapshots, payout, sequencer, staking, ...rest } = rollup;
  return {
    ...rest,
    directory: resolve(directory, rollup.directory),
    snapshots: snapshots === false ? undefined : resolve(directory, snapshots),
    payout: payout?.toLowerCase(),
    ...(roles.sequencer && {
      sequencer: sequencerOf(sequencer ?? sequencerSchema.parse({}), directory, staking?.address),
    }),
  };
}

/**
 * Builds the sequencer's configuration. Paths are resolved against `directory`, and `staking` is the address of the
 * `COSStaking` contract.
 */
export function sequencerOf(
  given: z.output<typeof sequencerSchema>,
  directory: string,
  staking?: string,
): SequencerConfig {
  const { batch, quotas } = given;
  return {
    ...given,
    directory: resolve(directory, given.directory),
    ...(given.postgres !== undefined && { postgres: postgresUrl("sequencer.postgres", given.postgres, directory) }),
    staking,
    batch: { ...batch, bytes: batch.bytes },
    quotas: { ...quotas, sponsored: new Set(quotas.sponsored.map(BigInt)) },
    fastStakes: new Map(given.fastStakes.map(({ asset, stake }) => [asset, stake])),
  };
}

function keyOf(
  source: ConfigDocument["signer"],
  passwordFile: string | undefined,
  directory: string,
): KeySource | undefined {
  if (source !== undefined && "rpc" in source && source.tls !== undefined) {
    const files = Object.entries(source.tls).map(([name, path]) => [name, path && resolve(directory, path)] as const);
    return { ...source, tls: Object.fromEntries(files) };
  }
  if (source === undefined || !("keystore" in source)) return source;
  const password = passwordFile ?? source.passwordFile;
  return {
    keystore: resolve(directory, source.keystore),
    passwordFile: password === undefined ? undefined : resolve(directory, password),
  };
}

function storeOf(
  given: ConfigDocument["store"],
  databaseUrl: string | undefined,
  sequencer: SequencerConfig | undefined,
  directory: string,
): StoreLocation {
  if (databaseUrl) return { postgres: postgresUrl("DATABASE_URL", databaseUrl, directory) };
  if ("postgres" in given) return { postgres: postgresUrl("store.postgres", given.postgres, directory) };
  // A standby has to finish the transactions that the leader has sent to layer 1.
  if (sequencer?.postgres !== undefined) return { postgres: sequencer.postgres };
  return { sqlite: resolve(directory, given.sqlite) };
}

/**
 * Validates a PostgreSQL URL, and returns it with the paths of its certificate files resolved against `directory`.
 * @throws CONFIG_INVALID if the URL is malformed or ambiguous. The message identifies the setting by `name`.
 */
export function postgresUrl(name: string, value: string, directory = "."): string {
  try {
    return mapPostgresFiles(value, (path) => resolve(directory, path));
  } catch (error) {
    throw configError([`${name}: ${describeError(error)}`]);
  }
}

function freeze<T>(value: T): T {
  if (typeof value === "object" && value !== null) Object.values(value).forEach(freeze);
  return Object.freeze(value);
}
