import { setTimeout as delay } from "node:timers/promises";
import { builtInForks } from "../../protocol/bsc/forks";
import { CREATE2_PROXY, isBsc } from "../../protocol/chains";
import { laneSlots } from "../../protocol/crosschain/laneStorage";
import { configError } from "../config/settings";
import { describeError, failureCode } from "../errors";
import type { VerifiedBlock } from "../ports";
import type { LogFilter } from "../../sdk/chain/logs/logFilter";
import { systemClock } from "../systemClock";
import { httpUrlProblem } from "../secretUrl";
import { EndpointQuorum } from "./endpointQuorum";
import { EndpointPool, NoResponseError, type Endpoint, type Statement } from "./endpoints/endpointPool";
import { quantity } from "./endpoints/quantity";
import { RpcClient } from "./endpoints/rpc";
import type { Finality } from "./finality/agreedBlocks";
import { recentEpochBlock, type EpochBlockOptions } from "./finality/recentEpochBlock";
import { EndpointLogs } from "./logs/endpointLogs";
import { isPruned } from "./logs/prunedLogs";
import { StateProofs } from "./state/stateProofs";

export interface ProbeOptions extends EpochBlockOptions {
  /** Whether finality is verified from validator votes. Defaults to true on BSC and its testnet. */
  readonly hasVotes?: boolean;
  /** Defaults to `finalized`. */
  readonly finality?: Finality;
  /** The maximum number of blocks per `eth_getLogs` request. Defaults to 5,000. */
  readonly logRange?: number;
  /**
   * The gateway, its log topics and the block of its deployment. Defaults to the CREATE2 proxy, so that nothing has to
   * be deployed yet.
   */
  readonly contract?: { readonly address: string; readonly topics: LogFilter["topics"]; readonly startBlock?: bigint };
}

/**
 * What a program needs from RPC endpoints.
 * - `chain` and `blocks`: the right chain ID and final blocks, which every endpoint must serve.
 * - `proofs` and `logs`: storage proofs and recent logs, which may come from different endpoints.
 * - `history`: the logs of `contract.startBlock`, which only a program without a database needs. It is checked only if
 *   that block is older than the recent logs.
 */
export type EndpointService = "chain" | "blocks" | "proofs" | "logs" | "history";

/** The result of requesting one service from one endpoint. */
export interface ProbeCheck {
  readonly service: EndpointService;
  /** The RPC method that was requested last. If the check failed, this is the method that failed. */
  readonly method: string;
  readonly ok: boolean;
  /** What the endpoint returned, or why the check failed. It contains no API key. */
  readonly detail: string;
}

export interface EndpointReport {
  /** The URL as given. It may contain an API key, so print `name` instead. */
  readonly url: string;
  readonly name: string;
  /** The checks in order. None follows a failed check of the chain or the blocks. */
  readonly checks: readonly ProbeCheck[];
  readonly isWrongChain: boolean;
  /**
   * True if a program can use this endpoint, perhaps beside another that serves proofs or logs. An endpoint that omits
   * logs without an error is not usable, because a program would not always ask another one.
   */
  readonly isUsable: boolean;
}

export interface Probe {
  readonly endpoints: readonly EndpointReport[];
  /** True if no endpoint serves another chain, and the usable ones together serve everything. */
  readonly suffices: boolean;
}

/** How far the proven block is behind the final one. A lane has a header only every fourth block. */
const PROOF_AGE_BLOCKS = 3n;
/** A failed check is repeated once after this pause, because a program also outlasts a rate limit or a lagging node. */
const RETRY_MS = 500;

/** Thrown when an endpoint's response is wrong in a way that makes the whole endpoint unusable. */
class WrongResponse extends Error {}

/**
 * Finds out what each RPC endpoint serves, by reading from it with the classes that a running relayer uses. It verifies
 * a final block, verifies a storage proof that it requests by block number, and reads a range of logs.
 *
 * A relayer can fall back to proofs by tag, and to logs by block hash or from receipts. Those bridge a short gap but
 * cannot keep up with a chain, so they do not count here.
 * @throws `CONFIG_INVALID` if a URL is malformed, or the signal's reason. An endpoint's failure is part of the result.
 */
export async function probeEndpoints(options: ProbeOptions, signal: AbortSignal): Promise<Probe> {
  const endpoints = await Promise.all(options.urls.map((url) => new EndpointProber(url, options, signal).report()));
  const isServed = (service: EndpointService): boolean => serving(endpoints, service).length > 0;
  const suffices = isServed("proofs") && isServed("logs") && !endpoints.some(({ isWrongChain }) => isWrongChain);
  return { endpoints, suffices };
}

/** Returns the usable endpoints that serve a service. */
export function serving(endpoints: readonly EndpointReport[], service: EndpointService): readonly EndpointReport[] {
  return endpoints.filter(
    ({ isUsable, checks }) => isUsable && checks.some((check) => check.service === service && check.ok),
  );
}

/**
 * Probes RPC endpoints, and throws unless a relayer can work with them.
 * @param setting The option or variable that holds the URLs, such as `--rpc`. The error names it.
 * @returns The usable URLs, a line to print for each thing that an endpoint lacks, and the reports of all endpoints.
 * @throws `CONFIG_INVALID` if an endpoint serves another chain, or if none serves a method that is needed.
 */
export async function requireEndpoints(
  options: ProbeOptions,
  setting: string,
  signal: AbortSignal,
): Promise<Pick<Probe, "endpoints"> & { readonly urls: readonly string[]; readonly warnings: readonly string[] }> {
  const problem = options.urls.map(httpUrlProblem).find((each) => each !== undefined);
  if (problem !== undefined) throw configError([`${setting}: every RPC URL must be an HTTP or HTTPS URL. ${problem}.`]);
  const { endpoints, suffices } = await probeEndpoints(options, signal);
  const failures = endpoints.flatMap(({ name, checks, isUsable }) =>
    checks
      .filter(({ ok }) => !ok)
      .map(({ service, method, detail }) => ({ service, isUsable, text: `${name}: ${method} failed: ${detail}` })),
  );
  if (!suffices) {
    const causes = failures.map(({ text }) => text);
    throw configError([`${setting}: ${remedyFor(endpoints, options.chainId)}`, ...causes]);
  }
  const warnings = failures.map(({ text, service, isUsable }) => {
    if (!isUsable) return `${text}. This endpoint is left out.`;
    if (serving(endpoints, service).length > 0) return `${text}. Another endpoint serves this.`;
    return `${text}. Add an endpoint that keeps older logs, because a first start reads all since the deployment.`;
  });
  return { urls: endpoints.filter(({ isUsable }) => isUsable).map(({ url }) => url), warnings, endpoints };
}

/** Says why a list of endpoints does not suffice, and what to do. */
function remedyFor(endpoints: readonly EndpointReport[], chainId: bigint): string {
  if (endpoints.some(({ isWrongChain }) => isWrongChain)) {
    return `an RPC endpoint serves another chain. Use only RPC URLs for chain ${chainId}.`;
  }
  if (!endpoints.some(({ checks }) => checks.some(({ service, ok }) => service === "blocks" && ok))) {
    return `no RPC endpoint serves finalized blocks. Use a working RPC URL for chain ${chainId}.`;
  }
  const missing = [
    ...(serving(endpoints, "proofs").length === 0 ? ["eth_getProof by block number"] : []),
    ...(serving(endpoints, "logs").length === 0 ? ["eth_getLogs"] : []),
  ];
  return `no usable RPC endpoint serves ${missing.join(" or ")}. Add the URL of one that does.`;
}

/** Runs the checks of one endpoint. */
class EndpointProber {
  private readonly rpc: RpcClient;
  private readonly pool: EndpointPool;
  private readonly endpoint: Endpoint;
  private readonly contract: NonNullable<ProbeOptions["contract"]>;
  private readonly pager: EndpointLogs;
  private readonly checks: ProbeCheck[] = [];
  /** The RPC method that the running check depends on at the moment. */
  private method = "";
  /** The service for which the endpoint gave a wrong response, if any. */
  private wrong: EndpointService | undefined;
  private blocks: { readonly final: VerifiedBlock; readonly proven: VerifiedBlock } | undefined;
  /** The first block of the range whose logs the endpoint has returned. */
  private logsFrom: bigint | undefined;

  constructor(
    private readonly url: string,
    private readonly options: ProbeOptions,
    private readonly signal: AbortSignal,
  ) {
    const { chainId, timeoutMs = 5_000, logRange = 5_000 } = options;
    this.rpc = new RpcClient(url, timeoutMs);
    this.pool = new EndpointPool({ chainId, endpoints: [url], timeoutMs });
    this.endpoint = this.pool.endpoints[0] as Endpoint;
    this.contract = options.contract ?? { address: CREATE2_PROXY, topics: [] };
    this.pager = new EndpointLogs(this.endpoint, logRange);
  }

  async report(): Promise<EndpointReport> {
    if (await this.check("chain", () => this.readChainId())) await this.check("blocks", () => this.readBlocks());
    const { url, rpc, checks, blocks } = this;
    if (blocks !== undefined) {
      await this.check("proofs", () => this.readProof(blocks.proven));
      await this.check("logs", () => this.readLogs(blocks.final.number));
    }
    const { startBlock } = this.contract;
    if (startBlock !== undefined && this.logsFrom !== undefined && startBlock < this.logsFrom) {
      await this.check("history", () => this.readHistory(startBlock));
    }
    const isUsable = blocks !== undefined && this.wrong === undefined;
    return { url, name: rpc.name, checks, isWrongChain: this.wrong === "chain", isUsable };
  }

  /** Runs a check and records its result. Returns true if it passed. */
  private async check(service: EndpointService, read: () => Promise<string>): Promise<boolean> {
    const { signal } = this;
    try {
      const detail = await read().catch(async () => {
        await delay(RETRY_MS, undefined, { signal });
        return read();
      });
      this.checks.push({ service, method: this.method, ok: true, detail });
      return true;
    } catch (error) {
      signal.throwIfAborted();
      if (error instanceof WrongResponse) this.wrong = service;
      const detail = reasonOf(error).replace(`${this.rpc.name}: `, "");
      this.checks.push({ service, method: this.method, ok: false, detail });
      return false;
    }
  }

  private async readChainId(): Promise<string> {
    const { chainId } = this.options;
    this.method = "eth_chainId";
    const actual = quantity(await this.rpc.request(this.method, [], this.signal), "chain id");
    if (actual !== chainId) throw new WrongResponse(`the endpoint serves chain ${actual} instead of chain ${chainId}`);
    return `chain ${actual}`;
  }

  private async readBlocks(): Promise<string> {
    const { url, options, signal } = this;
    const { chainId, timeoutMs = 5_000, finality = "finalized", hasVotes = isBsc(chainId) } = options;
    const settings = { chainId, endpoints: [url], quorum: 1, timeoutMs, finality };
    // Health checks read the block by its tag even on a chain with votes.
    this.method = "eth_getBlockByNumber";
    let reader = new EndpointQuorum(settings);
    let final = await reader.finalized(signal);
    if (hasVotes) {
      reader = new EndpointQuorum({ ...settings, votes: await this.votes() });
      this.method = "eth_getBlockByNumber";
      final = await reader.finalized(signal).catch(explainExpiry);
    }
    const proven = await reader.block(atLeastZero(final.number - PROOF_AGE_BLOCKS), signal);
    this.blocks = { final, proven };
    return `block ${final.number}${hasVotes ? ", verified from validator votes" : ""}`;
  }

  /** Returns settings that verify votes from a recent epoch block of this endpoint. */
  private async votes() {
    const { url, options, signal } = this;
    const { chainId, epochLength, forks = builtInForks(chainId) } = options;
    const { hash } = await recentEpochBlock({ ...options, urls: [url] }, signal);
    // The light client starts with this request. Sending it here tells its failure from that of the later ones.
    this.method = "eth_getBlockByHash";
    await this.endpoint.ask(this.method, [hash, false], signal);
    const memory = { load: async () => undefined, save: async () => undefined };
    return { trustedBlock: hash, epochLength, forks, memory, clock: systemClock };
  }

  private async readProof(block: VerifiedBlock): Promise<string> {
    this.method = "eth_getProof";
    const proofs = new StateProofs(this.options.chainId, this.pool, undefined);
    await proofs.account(this.contract.address, laneSlots(0n), block, this.signal);
    return `verified a proof for block ${block.number}`;
  }

  private async readLogs(final: bigint): Promise<string> {
    const { contract, pager, signal } = this;
    this.method = "eth_getLogs";
    // Without this request, a second attempt could be answered from receipts.
    await pager.probe(contract, final, signal);
    const { logs, from } = await pager.page(contract, { from: 0n, to: final }, "newest first", signal);
    if (logs.length === 0) {
      // On an idle chain, the deployment may be the only recent block with logs.
      const { startBlock = -1n } = contract;
      const samples = [atLeastZero(final - PROOF_AGE_BLOCKS), ...(startBlock >= from ? [startBlock] : [])];
      for (const block of samples) {
        if (await this.lacksLogs(block)) {
          throw new WrongResponse("the endpoint returns no logs for blocks that have some");
        }
      }
    }
    this.logsFrom = from;
    return `${logs.length} logs in a request for ${final - from + 1n} blocks`;
  }

  private async readHistory(block: bigint): Promise<string> {
    await this.pager.probe(this.contract, block, this.signal);
    if (await this.lacksLogs(block)) throw new Error(`the node has pruned the logs of block ${block}`);
    return `block ${block}`;
  }

  /** Returns true if the endpoint has no logs for a block from `first` on whose header shows that it has some. */
  private lacksLogs(first: bigint): Promise<boolean> {
    const last = this.blocks?.final.number ?? first;
    return isPruned((method, params) => this.endpoint.ask(method, params, this.signal), first, last);
  }
}

const atLeastZero = (number: bigint): bigint => (number < 0n ? 0n : number);

/** Rewords `TRUST_EXPIRED`, whose advice to set another trusted block does not apply to the newest one. */
function explainExpiry(error: unknown): never {
  if (failureCode(error) !== "TRUST_EXPIRED") throw error;
  throw new Error(
    "the newest usable epoch block cannot be trusted. The node is not synced, voting has paused, or the chain is " +
      "new and has not completed its first epoch",
    { cause: error },
  );
}

/** Returns the only endpoint's own error message, without the summary that a reader of several endpoints adds. */
function reasonOf(error: unknown): string {
  const { cause, context } = error as { readonly cause?: unknown; readonly context?: { statements?: Statement[] } };
  if (cause instanceof NoResponseError) return describeError(cause.errors[0]?.cause);
  return context?.statements?.[0]?.said ?? describeError(error);
}
