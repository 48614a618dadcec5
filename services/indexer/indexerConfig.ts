import * as z from "zod";
import type { BotRoster } from "../../protocol/api/bots";
import { BSC_RULES, commonEpochLength, scheduleOf } from "../../protocol/bsc/forks";
import { isBsc } from "../../protocol/chains";
import type { ChainConfig, RelayerConfig } from "../../relayer/config/config";
import type { Deployed } from "../../relayer/config/deploymentFile";
import type { VisitorRpcConfig } from "../../runtime/chain/endpoints/visitorRpc";
import type { SharesDisk } from "../../runtime/files/diskReserve";
import type { Listening } from "../../runtime/http/listen";
import type { StoreLocation } from "../../runtime/sql/sqlEngine";
import { portSetting } from "../site/sharedSettings";

/** Schema of the indexer's own settings. */
export const indexerSettings = z.strictObject({
  requestsPerSecond: z
    .number()
    .min(1)
    .default(20)
    .describe(
      "Maximum number of requests per second from one client. Bursts can be 30 times as large. All clients at one " +
        "IP address can send six times as many requests.",
    ),
  follow: z
    .boolean("expected true or false")
    .default(true)
    .describe(
      "Set this to false to only serve requests from a database that another site's indexer fills. With " +
        "`machines`, only the first two web machines follow.",
    ),
  pollMs: z.int().min(10).max(10_000).default(1_000).describe("Interval between polls of the chains, in milliseconds."),
  replayDays: z
    .int()
    .min(1)
    .default(8)
    .describe("Number of days to keep the data that a browser needs to re-execute a batch."),
  layer2Days: z
    .int()
    .min(1)
    .default(30)
    .describe(
      "Number of days to keep layer 2 transactions. Accounts, balances, batches and on-chain events are never " +
        "deleted.",
    ),
});

export const indexerSection = indexerSettings
  .extend({ port: portSetting })
  .prefault({})
  .describe("The indexer, which stores chain and layer 2 data for the web app and its explorer.");

/**
 * Builds the indexer's configuration for one chain.
 * @param more Addresses of lockboxes to index in addition to those in the deployment file.
 * @param visitorRpc The RPC endpoint and the limit for the calls that requests cause.
 */
export function indexerChainOf(
  chain: ChainConfig & { readonly deploymentFile: Deployed },
  more: readonly string[],
  visitorRpc: VisitorRpcConfig,
) {
  const { name, endpoints, quorum, finality, logRange, requestTimeoutMs, finalWithinSeconds, votes } = chain;
  const { chainId, contracts, external, lockboxes } = chain.deploymentFile;
  const isVoted = votes !== undefined || isBsc(chain.chainId);
  return {
    name,
    chainId,
    contracts,
    endpoints,
    quorum,
    finality,
    logRange,
    requestTimeoutMs,
    finalWithinSeconds,
    external,
    visitorRpc,
    lockboxes: [...new Set([...lockboxes.map(({ address }) => address), ...more.map((each) => each.toLowerCase())])],
    /** The deployment blocks of the lockboxes in the deployment file, by address. */
    lockboxBlocks: Object.fromEntries(lockboxes.map(({ address, block }) => [address, block])),
    /** Number of blocks between validator set changes. Undefined on a chain without BSC-style finality votes. */
    epochLength: isVoted ? (votes?.epochLength ?? BSC_RULES.epochLength) : undefined,
    /** Multiples of this block number are epoch headers both before and after every fork. */
    commonEpochLength: commonEpochLength(scheduleOf(chain.forks, votes?.epochLength)),
  };
}

export type IndexerChainConfig = Readonly<ReturnType<typeof indexerChainOf>>;

/** Configuration of the indexer. It contains no private keys. */
export interface IndexerConfig
  extends Readonly<z.output<typeof indexerSettings>>, Listening, SharesDisk, Pick<RelayerConfig, "peers"> {
  /** Reverse proxies whose `X-Forwarded-For` is trusted. */
  readonly proxies: readonly string[];
  /** The file with the secret that signs the site's tokens. Without it, every client counts as anonymous. */
  readonly tokenSecretFile?: string | undefined;
  /** The site's bots, whose games earn no ratings and no tournament points. */
  readonly bots?: BotRoster;
  readonly chains: readonly IndexerChainConfig[];
  readonly store: StoreLocation;
  /** Folder for layer 2's re-executed state. */
  readonly directory: string;
}

/** Name of the database in `directory` that stores the L1 queue entries for the replica. */
export const QUEUE_FILE = "queue.sqlite";

/** The size of the indexer's pool. Each loop can hold a connection while it waits to write, and requests need more. */
export const INDEXER_CONNECTIONS = 10;
