import { LRUCache } from "lru-cache";
import { bytesToHex } from "../../protocol/hex";
import {
  QUORUM_SLOT,
  epochSlot,
  laneSlots,
  readCurrentEpoch,
  readEpoch,
  readLaneState,
  readSignerSet,
  type ProvenLane,
} from "../../protocol/crosschain/laneStorage";
import { orAborted, within } from "../async/abort";
import { ContractRevert, RelayerError } from "../errors";
import type {
  BlobReader,
  BlockBody,
  BodyReader,
  ChainReader,
  EpochReader,
  Fact,
  FactReader,
  FinalWait,
  LogPage,
  ProvenEpoch,
  ServedBlob,
  StateReader,
  VerifiedBlock,
  ViewWait,
} from "../ports";
import type { LogFilter } from "../../sdk/chain/logs/logFilter";
import { AgreedBlocks, type Finality } from "./finality/agreedBlocks";
import { Agreement, endpointsFailed } from "./endpoints/agreement";
import { BlockTime } from "./blockTime";
import { BlockData } from "./blocks/blockData";
import type { VerifiedHeader } from "./finality/verifyHeader";
import { EndpointPool, countOperators, type Endpoint, type EndpointPoolOptions } from "./endpoints/endpointPool";
import { notFinalYet, type FinalBlocks } from "./finality/finalBlocks";
import { HeadReader, type HeadSource, type PollingOptions } from "./facts/headReader";
import type { ViewResponse } from "./facts/viewCache";
import { LogReader, type LogQuery } from "./logs/logReader";
import { median } from "./endpoints/median";
import { ProvenCalls } from "./state/provenCalls";
import { bytes, quantity, toQuantity } from "./endpoints/quantity";
import { RpcError } from "./endpoints/rpc";
import { StateProofs } from "./state/stateProofs";
import type { VotesOptions } from "./finality/validatorSets";
import { VotedBlocks } from "./finality/votedBlocks";
import { revertOf } from "./callResult";

export interface EndpointQuorumOptions extends EndpointPoolOptions {
  /** Number of distinct RPC providers that must agree on a block. */
  readonly quorum: number;
  /** Default `finalized`. */
  readonly finality?: Finality;
  /**
   * Settings for verifying BSC finality from validator votes. If absent, a quorum of RPC endpoints is trusted instead.
   */
  readonly votes?: VotesOptions | undefined;
  /**
   * Settings for sharing requests among the loops of a process and skipping requests while nothing has changed on
   * chain. If absent, every read goes to the RPC endpoints.
   */
  readonly polling?: PollingOptions;
  /** Maximum number of blocks per `eth_getLogs` request. Defaults to 5,000. */
  readonly logRange?: number;
}

/** Error codes which mean that no endpoint supplied a valid proof, whether the proofs were unavailable or invalid. */
const NO_PROOF: ReadonlySet<string> = new Set(["PROOF_UNAVAILABLE", "PROOF_INVALID"]);
/**
 * Number of calls after which the next endpoint becomes the first choice, so that a dishonest or stalled endpoint is
 * soon replaced. A reader that polls also changes it with time, because it makes few calls.
 */
const ASKED_IN_A_ROW = 64;
/** Maximum number of cached results of calls at finalized blocks. */
const CACHED_RESPONSES = 256;
/** Maximum size of a hint response in bytes. A larger response counts as a failed hint. */
const HINT_BYTES = 256 * 1024;
/** The signal of requests that are shared, and therefore continue when a caller aborts. */
const unaborted = (): AbortSignal => new AbortController().signal;

/**
 * Reads a chain through several RPC endpoints without trusting any single one. When BSC vote verification is enabled,
 * even a quorum of endpoints is not trusted, and every block, storage value and call is proven.
 */
export class EndpointQuorum implements ChainReader, EpochReader, FactReader, StateReader, BodyReader, BlobReader {
  readonly chainId: bigint;
  private readonly pool: EndpointPool;
  private readonly agreement: Agreement;
  private readonly finality: Finality;
  private readonly agreed: AgreedBlocks;
  private readonly final: FinalBlocks;
  private readonly heads: HeadReader | undefined;
  private readonly blockTime: BlockTime | undefined;
  private readonly responses = new LRUCache<string, Promise<string>>({ max: CACHED_RESPONSES });
  private readonly proofs: StateProofs;
  private readonly calls: ProvenCalls | undefined;
  private readonly logReader: LogReader;
  private readonly data: BlockData;
  /** Number of the newest known final block. */
  private reached = -1n;
  /** Number of calls made to a single endpoint so far, used to rotate the first choice. */
  private asked = 0;

  constructor(options: EndpointQuorumOptions) {
    const { chainId, quorum, votes, polling, finality = "finalized" } = options;
    this.chainId = chainId;
    this.pool = new EndpointPool(options);
    const operators = countOperators(this.pool.endpoints);
    if (!Number.isInteger(quorum) || quorum < 1 || quorum > operators) {
      throw new RelayerError(
        "CONFIG_INVALID",
        `Invalid RPC quorum ${quorum}. It must be an integer from 1 to the number of RPC providers ` +
          `(${operators}).`,
      );
    }
    this.agreement = new Agreement(chainId, this.pool, quorum);
    this.data = new BlockData(chainId, this.pool);
    this.finality = finality;
    this.agreed = new AgreedBlocks(this.agreement, finality);
    this.final = votes === undefined ? this.agreed : new VotedBlocks(this.agreement, votes);
    // A block that is final by votes is older than the tagged one.
    const tag = votes === undefined ? finality : undefined;
    this.proofs = new StateProofs(chainId, this.pool, tag, (...proven) => this.heads?.noteRoot(...proven));
    this.calls = votes && new ProvenCalls(chainId, this.proofs);
    this.logReader = new LogReader(this.pool, options.logRange ?? 5_000, (number, signal) =>
      this.headerAt(number, signal),
    );
    this.blockTime = polling && new BlockTime(chainId, polling);
    this.heads = polling && new HeadReader(this.headSource(votes !== undefined), polling);
  }

  get blockMs(): number | undefined {
    return this.blockTime?.milliseconds;
  }

  private headSource(isVoted: boolean): HeadSource {
    return {
      isVoted,
      newest: async () => {
        const block = await this.final.newest(unaborted());
        this.blockTime?.note(block);
        return block;
      },
      latestLogs: (address, from, turn) =>
        within(2 * this.pool.hedgeMs, unaborted(), (limited) =>
          this.logReader.latest({ address, topics: [] }, from, HINT_BYTES, limited, turn),
        ),
      storage: (contract, slots, block) => this.proofs.account(contract, slots, block, unaborted()),
    };
  }

  async finalized(signal: AbortSignal): Promise<VerifiedBlock> {
    const newest = await (this.heads ?? this.final).newest(signal);
    this.reached = newest.number;
    return newest;
  }

  /**
   * Returns true if an RPC endpoint reports that this process's contracts have emitted no logs since the finalized
   * block.
   */
  async isQuiet(signal: AbortSignal): Promise<boolean> {
    await this.heads?.newest(signal).catch(() => undefined);
    return this.heads?.isQuiet === true;
  }

  async untilFinal(wait: FinalWait, signal: AbortSignal): Promise<void> {
    await this.heads?.untilFinal(wait, signal);
  }

  async untilStale(wait: ViewWait, signal: AbortSignal): Promise<void> {
    await this.heads?.untilStale(wait, signal);
  }

  hint(fact: Fact, block: bigint): void {
    this.heads?.hint(fact, block);
  }

  block(number: bigint, signal: AbortSignal): Promise<VerifiedBlock> {
    return this.final.at(number, signal);
  }

  async timestampOf(number: bigint, signal: AbortSignal): Promise<bigint> {
    return (await this.headerAt(number, signal)).timestamp;
  }

  /**
   * Returns the header of a finalized block of any age. If the block is too old for its votes to be verified, falls
   * back to a quorum of endpoints.
   */
  private async headerAt(number: bigint, signal: AbortSignal): Promise<VerifiedHeader> {
    try {
      return await this.final.at(number, signal);
    } catch (error) {
      if (!(error instanceof RelayerError) || error.code !== "FINALITY_UNPROVEN") throw error;
      return this.agreed.agree(number, signal);
    }
  }

  async laneState(
    gateway: string,
    remoteChainId: bigint,
    block: VerifiedBlock,
    signal: AbortSignal,
  ): Promise<ProvenLane> {
    const { values } = await this.proofs.account(gateway, laneSlots(remoteChainId), block, signal);
    return readLaneState(values);
  }

  async currentEpoch(gateway: string, block: VerifiedBlock, signal: AbortSignal): Promise<ProvenEpoch> {
    const word = async (slot: string): Promise<bigint> =>
      (await this.proofs.account(gateway, [slot], block, signal)).values[0] as bigint;
    const quorum = await word(QUORUM_SLOT);
    const epoch = readCurrentEpoch(quorum);
    if (epoch === 0n) return { epoch, validUntil: 0n, signers: [] };
    const { set, validUntil } = readEpoch(await word(epochSlot(epoch)));
    const { codeHash } = await this.proofs.account(set, [], block, signal);
    return {
      epoch,
      validUntil,
      signers: readSignerSet(bytesToHex(await this.proofs.code(set, codeHash, signal))),
    };
  }

  async logs(query: LogQuery, signal: AbortSignal): Promise<LogPage> {
    if (query.to < query.from) return { logs: [], to: query.to };
    const final = this.reached >= query.to ? this.reached : (await this.finalized(signal)).number;
    if (final < query.to) throw notFinalYet(query.to, final);
    try {
      return await this.logReader.page(query, signal, final);
    } catch (error) {
      throw endpointsFailed(
        error,
        this.chainId,
        "LOGS_INCOMPLETE",
        `Could not fetch the logs of blocks ${query.from} to ${query.to}`,
      );
    }
  }

  async call(to: string, data: string, signal: AbortSignal, gasLimit?: bigint): Promise<string> {
    return (await this.callInTurn(to, data, this.nextTurn(), signal, gasLimit)).result;
  }

  cachedCall(to: string, data: string, signal: AbortSignal): Promise<string> {
    if (this.heads === undefined) return this.call(to, data, signal);
    const ask = (turn: number): Promise<ViewResponse> => this.callInTurn(to, data, turn, unaborted());
    return orAborted(this.heads.view(to, data, ask), signal);
  }

  private async callInTurn(
    to: string,
    data: string,
    turn: number,
    signal: AbortSignal,
    gas?: bigint,
  ): Promise<ViewResponse> {
    const call = { to, data, ...(gas !== undefined && { gas: toQuantity(gas) }) };
    const ask = async (endpoint: Endpoint, abort: AbortSignal): Promise<ViewResponse> => ({
      result: bytes(await endpoint.ask("eth_call", [call, "latest"], abort), "eth_call"),
      provider: countOperators(this.pool.endpoints) > 1 ? endpoint.operator : undefined,
    });
    try {
      return await this.pool.first(ask, signal, turn);
    } catch (error) {
      throw endpointsFailed(error, this.chainId, "ENDPOINT_UNAVAILABLE", `Could not call contract ${to}`);
    }
  }

  /**
   * Calls a contract at a finalized block. Identical calls share one request and its cached result, and the request
   * continues even if the caller that started it aborts.
   */
  callAt(to: string, data: string, block: VerifiedBlock, signal: AbortSignal): Promise<string> {
    const { calls, responses } = this;
    const key = `${block.hash} ${to.toLowerCase()} ${data}`;
    let response = responses.get(key);
    if (response === undefined) {
      const own = unaborted();
      response =
        calls === undefined
          ? this.agreedAt("eth_call", [{ to, data }], `a call to ${to}`, block, own)
          : this.provenAt(block, (at) => calls.call(to, data, at, own), own);
      responses.set(key, response);
      response.catch(() => responses.delete(key));
    }
    return orAborted(response, signal);
  }

  async codeAt(account: string, block: VerifiedBlock, signal: AbortSignal): Promise<string> {
    if (this.calls === undefined) {
      return this.agreedAt("eth_getCode", [account], `the code of ${account}`, block, signal);
    }
    const code = async (at: VerifiedBlock): Promise<string> =>
      bytesToHex(
        await this.proofs.code(account, (await this.proofs.account(account, [], at, signal)).codeHash, signal),
      );
    return this.provenAt(block, code, signal);
  }

  private nextTurn(): number {
    return (this.heads?.round ?? 0) + Math.floor(this.asked++ / ASKED_IN_A_ROW);
  }

  /** Proves a value at `block`, or at the newest final block if nodes have dropped that state. */
  private async provenAt<Value>(
    block: VerifiedBlock,
    read: (at: VerifiedBlock) => Promise<Value>,
    signal: AbortSignal,
  ): Promise<Value> {
    try {
      return await read(block);
    } catch (error) {
      if (!(error instanceof RelayerError) || !NO_PROOF.has(error.code)) throw error;
      const newest = await this.final.newest(signal);
      if (newest.number === block.number) throw error;
      return read(newest);
    }
  }

  fromBody<Value>(
    number: bigint,
    accept: (body: BlockBody) => Value | undefined,
    signal: AbortSignal,
    emitted?: LogFilter,
  ): Promise<Value> {
    return this.data.fromBody(number, accept, signal, emitted);
  }

  fromBlobs<Value>(
    transaction: string,
    accept: (blobs: readonly ServedBlob[]) => Promise<Value | undefined>,
    signal: AbortSignal,
  ): Promise<Value> {
    return this.data.fromBlobs(transaction, accept, signal);
  }

  /** Returns the response that a quorum of RPC providers agrees on, for the state at the end of `block`. */
  private async agreedAt(
    method: "eth_call" | "eth_getCode",
    params: readonly unknown[],
    subject: string,
    block: VerifiedBlock,
    signal: AbortSignal,
  ): Promise<string> {
    const byResponse = new Map<string, Endpoint[]>();
    const at = async (endpoint: Endpoint, abort: AbortSignal): Promise<string> => {
      const ask = async (tag: string): Promise<string> =>
        bytes(await endpoint.ask(method, [...params, tag], abort), method);
      try {
        return await ask(toQuantity(block.number));
      } catch (error) {
        // The node has pruned that state, so fall back to its latest finalized state.
        if (!(error instanceof RpcError)) throw error;
        return ask(this.finality);
      }
    };
    return this.agreement.collect(
      `${subject} at block ${block.number}`,
      async (endpoint, abort) => {
        const response = await at(endpoint, abort);
        byResponse.getOrInsert(response, []).push(endpoint);
        return response.length > 80 ? `${response.slice(0, 80)}…` : response;
      },
      () => [...byResponse].find(([, endpoints]) => this.agreement.reached(endpoints))?.[0],
      signal,
      () => byResponse.size > 1,
    );
  }

  async estimateGas(
    { from, to, data, value }: Parameters<ChainReader["estimateGas"]>[0],
    signal: AbortSignal,
  ): Promise<bigint> {
    const call = { from, to, data, ...(value !== undefined && { value: toQuantity(value) }) };
    try {
      const estimates = await this.pool.survey<bigint | ContractRevert>(
        (endpoint) => endpoint.ask("eth_estimateGas", [call], signal).then((gas) => quantity(gas, "gas"), revertOf),
        signal,
      );
      const reverts = estimates.filter((response) => response instanceof ContractRevert);
      if (2 * reverts.length > estimates.length) throw reverts[0] as ContractRevert;
      return median(estimates.filter((response) => typeof response === "bigint"));
    } catch (error) {
      throw endpointsFailed(error, this.chainId, "ENDPOINT_UNAVAILABLE", `Could not estimate gas for a call to ${to}`);
    }
  }
}
