import { AbiCoder, concat, keccak256, ZeroHash } from "ethers";
import { COUNCIL_ACCESS_MANAGER } from "../../../protocol/abi/councilAccessManager";
import { VALIDATOR_REGISTRY } from "../../../protocol/abi/validatorRegistry";
import { decodeCallResult } from "../../../runtime/chain/callResult";
import { toQuantity } from "../../../runtime/chain/endpoints/quantity";
import type { Ask, RpcClient } from "../../../runtime/chain/endpoints/rpc";
import { LogHistory, type LogSearch } from "../../../runtime/chain/logs/logHistory";
import { PAGE_BYTES } from "../../../runtime/chain/logs/endpointLogs";
import { scheduleOf } from "../../../runtime/chain/scheduleOf";
import { RelayerError } from "../../../runtime/errors";
import type { ChainLog } from "../../../runtime/ports";
import type { Schedule, ScheduledCall } from "../../store/repositories/scheduleRepository";
import type { ChainAccess } from "../chainAccess";
import { mentionsRestoration } from "./restorations";

/** The maximum number of pages of logs in one search. An update makes one search for new blocks and one for old ones. */
export const MAX_PAGES = 25;
/** The maximum number of calls whose state is read in one update. Any others count as pending until their turn. */
export const MAX_CHECKED_CALLS = 100;
/** The number of blocks that are searched a second time, in case a lagging RPC endpoint left out their logs. */
const OVERLAP_BLOCKS = 1_000n;

const min = (one: bigint, other: bigint): bigint => (one < other ? one : other);
const max = (one: bigint, other: bigint): bigint => (one > other ? one : other);

const mayBeCritical = (call: ScheduledCall): boolean => call.isAdmission || typeof call.restoration === "string";

/** What one RPC endpoint reports about a call. */
type CallState = "pending" | "ended" | "unknown";

/** A schedule after an update. */
export interface UpdatedSchedule extends Schedule {
  /** Why a gap remains, in which a call could be hidden. It is absent if the node has merely pruned those blocks. */
  readonly gapFailure?: unknown;
}

/**
 * Keeps the list of an `AccessManager`'s pending calls up to date, with a bounded number of requests per update. Use one
 * reader for all updates, because it learns how many blocks the RPC endpoints serve at once.
 */
export class ScheduleReader {
  private readonly history: LogHistory;

  constructor(
    private readonly access: ChainAccess,
    private readonly manager: string,
    readonly signal: AbortSignal,
  ) {
    const ask: Ask = (method, params, maxBytes) => access.request(method, params, signal, maxBytes);
    this.history = new LogHistory(ask, { signal });
  }

  /** Adds the calls that were scheduled since `previous` was made, and removes those that have ended. */
  async update(previous: Schedule): Promise<UpdatedSchedule> {
    const recent = await this.searchNewBlocks({ ...previous, calls: await this.completed(previous.calls) });
    const searched: UpdatedSchedule = await this.searchGap(recent).catch((gapFailure: unknown) => ({
      ...recent,
      gapFailure,
    }));
    return { ...searched, calls: await this.withoutEnded(searched) };
  }

  /** Reads the logs of stored calls again if it is not known yet whether they restore a signer set. */
  private async completed(calls: readonly ScheduledCall[]): Promise<readonly ScheduledCall[]> {
    if (this.access.config.registry !== undefined) return calls;
    const blocks = new Set(calls.flatMap(({ block, restoration }) => (restoration === undefined ? BigInt(block) : [])));
    const found: ScheduledCall[] = [];
    for (const block of [...blocks].slice(0, MAX_PAGES)) found.push(...this.callsIn(await this.search(block, block)));
    return calls.map((call) => found.find(({ id, block }) => id === call.id && block === call.block) ?? call);
  }

  /** Searches back from the finalized block. The blocks that it does not reach are added to the gap. */
  private async searchNewBlocks({ searchedTo, gap, calls }: Schedule): Promise<Schedule> {
    const { number: to } = await this.access.finalBlock(this.signal);
    // The position can move back. Otherwise, one false block number would make every later search empty.
    const next = min(searchedTo, to) + 1n;
    const search = await this.search(max(this.access.config.startBlock, next - OVERLAP_BLOCKS), to);
    if (search.failure !== undefined && search.from > to) {
      throw new RelayerError("LOGS_INCOMPLETE", `the latest logs cannot be read: ${search.failure}`);
    }
    const skippedTo = search.from - 1n;
    const from = gap?.from ?? next;
    const last = search.from > next ? skippedTo : min(gap?.to ?? skippedTo, skippedTo);
    return {
      searchedTo: to,
      gap: from <= last ? { from, to: last } : undefined,
      calls: [...this.callsIn(search), ...calls.map((call) => withPlausibleBlock(call, to))],
    };
  }

  /** Searches the newest blocks of the gap. */
  private async searchGap(schedule: Schedule): Promise<UpdatedSchedule> {
    const { searchedTo, gap, calls } = schedule;
    if (gap === undefined) return schedule;
    const search = await this.search(gap.from, gap.to);
    const searched = { searchedTo, gap: undefined, calls: [...calls, ...this.callsIn(search)] };
    if (search.from <= gap.from) return searched;
    const rest = { from: gap.from, to: search.from - 1n };
    if (search.isPruned === true) return { ...searched, gap: rest };
    // Progress is not enough, because a role member can add logs faster than they are searched.
    const cause = search.failure ?? "there are too many blocks or logs for one search";
    const message = `blocks ${rest.from} to ${rest.to} have not been searched yet: ${cause}`;
    return { ...searched, gap: rest, gapFailure: new RelayerError("LOGS_INCOMPLETE", message) };
  }

  /** Searches until it has read `MAX_PAGES` pages, or as much data as one page may hold. */
  private search(from: bigint, to: bigint): Promise<LogSearch> {
    const topics = [COUNCIL_ACCESS_MANAGER.getEvent("OperationScheduled").topicHash];
    let pages = 0;
    let bytes = 0;
    const until = (logs: readonly ChainLog[]): boolean => {
      pages += 1;
      for (const { data } of logs) bytes += data.length;
      return pages === MAX_PAGES || bytes >= PAGE_BYTES;
    };
    return this.history.search({ address: this.manager, topics }, { from, to, until });
  }

  /** Returns the calls that a search has found, newest first. */
  private callsIn({ logs }: LogSearch): readonly ScheduledCall[] {
    return logs.map((log) => this.callOf(log)).reverse();
  }

  private callOf(log: ChainLog): ScheduledCall {
    const { nonce, caller, target, data } = COUNCIL_ACCESS_MANAGER.decodeEventLog("OperationScheduled", log);
    // The ID is computed, so that an endpoint cannot attach harmless calldata to the ID of an admission.
    const id = keccak256(AbiCoder.defaultAbiCoder().encode(["address", "address", "bytes"], [caller, target, data]));
    const { registry } = this.access.config;
    const isAdmission = registry !== undefined && leadsToAdmission(registry, target, data);
    // The home chain's gateway rejects every restoration.
    const restoration = registry === undefined && mentionsRestoration(data) ? data : false;
    return { id, nonce: Number(nonce), block: Number(log.blockNumber), caller, target, isAdmission, restoration };
  }

  /** Removes duplicates and ended calls. Critical ones come first, so that a flood of other calls cannot hide one. */
  private async withoutEnded({ calls }: Schedule): Promise<readonly ScheduledCall[]> {
    if (calls.length === 0) return calls;
    const latest = new Map<string, ScheduledCall>();
    for (const call of calls) {
      // Blocks are compared instead of nonces, because a false nonce could exceed that of every later scheduling.
      if (call.block > (latest.get(call.id)?.block ?? -1)) latest.set(call.id, call);
    }
    const ordered = [...latest.values()].sort((a, b) => Number(mayBeCritical(b)) - Number(mayBeCritical(a)));
    const checked = ordered.slice(0, MAX_CHECKED_CALLS);
    const reports = await this.access.survey((endpoint) => this.statesAt(endpoint, checked));
    // A call whose state no endpoint knows counts as pending, so that an RPC rate limit cannot suppress its alert.
    const remaining = checked.filter((_, index) => {
      const states = reports.map((report) => report[index]);
      return states.includes("pending") || !states.includes("ended");
    });
    return [...remaining, ...ordered.slice(MAX_CHECKED_CALLS)];
  }

  /**
   * Returns the state of each call at the endpoint's own finalized block. If one endpoint chose the block for all, it
   * could name one that the others do not have, and so end an alert by itself.
   */
  private async statesAt(endpoint: RpcClient, calls: readonly ScheduledCall[]): Promise<readonly CallState[]> {
    const { number: block } = await this.access.finalBlockOf(endpoint, this.signal);
    const manager = { getSchedule: (id: string) => this.getSchedule(endpoint, id, block) };
    const stateOf = async (call: ScheduledCall): Promise<CallState> => {
      if ((await scheduleOf(manager, call.id)) !== 0n) return "pending";
      // A lagging node also returns zero for a call that it has not seen yet.
      return block < call.block ? "unknown" : "ended";
    };
    return await Promise.all(calls.map((call) => stateOf(call).catch((): CallState => "unknown")));
  }

  private async getSchedule(endpoint: RpcClient, id: string, block: bigint): Promise<bigint> {
    const call = { to: this.manager, data: COUNCIL_ACCESS_MANAGER.encodeFunctionData("getSchedule", [id]) };
    const result = await endpoint.request("eth_call", [call, toQuantity(block)], this.signal);
    return decodeCallResult(COUNCIL_ACCESS_MANAGER, "getSchedule", result as string);
  }
}

/**
 * Forgets a call's block if it is far ahead of the finalized block. With a false block, the call would never end, and
 * would replace every later scheduling. A true block is searched again when the endpoint reaches it.
 */
function withPlausibleBlock(call: ScheduledCall, finalBlock: bigint): ScheduledCall {
  return call.block > finalBlock + OVERLAP_BLOCKS ? { ...call, block: 0 } : call;
}

/**
 * Returns true if a call admits a validator by recovery, or could let an account do so without scheduling it.
 *
 * The calldata is searched instead of decoded, because contracts accept many encodings of one call. The search also
 * finds a call inside another one, and the selector among the arguments of `setTargetFunctionRole`.
 */
function leadsToAdmission(registry: string, target: string, data: string): boolean {
  const contains = (bytes: string): boolean => data.toLowerCase().includes(bytes.slice(2).toLowerCase());
  const concernsRegistry = target.toLowerCase() === registry.toLowerCase() || contains(registry);
  const replacesAuthority =
    contains(COUNCIL_ACCESS_MANAGER.getFunction("updateAuthority").selector) ||
    contains(VALIDATOR_REGISTRY.getFunction("setAuthority").selector);
  // The ID of `ADMIN` is zero. A grant can give it to an account with a shorter delay, or with none.
  const grantsAdmin = contains(concat([COUNCIL_ACCESS_MANAGER.getFunction("grantRole").selector, ZeroHash]));
  const admits = contains(VALIDATOR_REGISTRY.getFunction("admitByRecovery").selector);
  return admits || grantsAdmin || (concernsRegistry && replacesAuthority);
}
