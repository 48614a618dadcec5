import { concat, ZeroHash } from "ethers";
import { COUNCIL_ACCESS_MANAGER } from "../../../protocol/abi/councilAccessManager";
import { VALIDATOR_REGISTRY } from "../../../protocol/abi/validatorRegistry";
import { decodeCallResult } from "../../../runtime/chain/callResult";
import { toQuantity } from "../../../runtime/chain/endpoints/quantity";
import { LogHistory, type LogSearch } from "../../../runtime/chain/logs/logHistory";
import { scheduleOf } from "../../../runtime/chain/scheduleOf";
import { RelayerError } from "../../../runtime/errors";
import type { ChainLog } from "../../../runtime/ports";
import type { Schedule, ScheduledCall } from "../../store/repositories/scheduleRepository";
import type { ChainAccess } from "../chainAccess";

/** The maximum number of pages of logs in one search. An update makes one search for new blocks and one for old ones. */
export const MAX_PAGES = 25;
/** The maximum number of calls whose state is read in one update. Any others count as pending until their turn. */
export const MAX_CHECKED_CALLS = 100;
/** The number of blocks that are searched a second time, in case a lagging RPC endpoint left out their logs. */
const OVERLAP_BLOCKS = 1_000n;

const max = (one: bigint, other: bigint): bigint => (one > other ? one : other);

/** Keeps the list of an `AccessManager`'s pending calls up to date, with a bounded number of requests per update. */
export class ScheduleReader {
  private readonly history: LogHistory;

  constructor(
    private readonly access: ChainAccess,
    private readonly manager: string,
    private readonly signal: AbortSignal,
  ) {
    this.history = new LogHistory((method, params) => access.request(method, params, signal), undefined, signal);
  }

  /** Adds the calls that were scheduled since `previous` was made, and removes those that have ended. */
  async update(previous: Schedule): Promise<Schedule> {
    const recent = await this.searchNewBlocks(previous);
    const searched = await this.searchGap(recent);
    return { ...searched, calls: await this.withoutEnded(searched) };
  }

  /** Searches back from the finalized block. The blocks that it does not reach are added to the gap. */
  private async searchNewBlocks({ searchedTo, gap, calls }: Schedule): Promise<Schedule> {
    const { number: to } = await this.access.finalBlock(this.signal);
    const next = searchedTo + 1n;
    const search = await this.search(max(this.access.config.startBlock, next - OVERLAP_BLOCKS), to);
    if (search.failure !== undefined && search.from > to) {
      throw new RelayerError("LOGS_INCOMPLETE", `the latest logs cannot be read: ${search.failure}`);
    }
    const hasSkipped = search.from > next;
    return {
      searchedTo: max(searchedTo, to),
      gap: hasSkipped ? { from: gap?.from ?? next, to: search.from - 1n } : gap,
      calls: [...this.callsIn(search), ...calls],
    };
  }

  /** Searches the newest blocks of the gap. A failure leaves the gap as it is, because the node may have pruned it. */
  private async searchGap(schedule: Schedule): Promise<Schedule> {
    const { searchedTo, gap, calls } = schedule;
    if (gap === undefined) return schedule;
    const search = await this.search(gap.from, gap.to).catch(() => undefined);
    if (search === undefined) return schedule;
    return {
      searchedTo,
      gap: search.from > gap.from ? { from: gap.from, to: search.from - 1n } : undefined,
      calls: [...calls, ...this.callsIn(search)],
    };
  }

  private search(from: bigint, to: bigint): Promise<LogSearch> {
    const topics = [COUNCIL_ACCESS_MANAGER.getEvent("OperationScheduled").topicHash];
    let pages = 0;
    const until = (): boolean => {
      pages += 1;
      return pages === MAX_PAGES;
    };
    return this.history.search({ address: this.manager, topics }, { from, to, until });
  }

  /** Returns the calls that a search has found, newest first. */
  private callsIn({ logs }: LogSearch): readonly ScheduledCall[] {
    return logs.map((log) => this.callOf(log)).reverse();
  }

  private callOf(log: ChainLog): ScheduledCall {
    const { operationId, caller, target, data } = COUNCIL_ACCESS_MANAGER.decodeEventLog("OperationScheduled", log);
    const { registry } = this.access.config;
    const isAdmission = registry !== undefined && leadsToAdmission(registry, target, data);
    return { id: operationId, caller, target, isAdmission };
  }

  /** Removes duplicates and ended calls. Admissions come first, so that a flood of other calls cannot hide one. */
  private async withoutEnded({ searchedTo, calls }: Schedule): Promise<readonly ScheduledCall[]> {
    const unique = [...new Map(calls.map((call) => [call.id, call])).values()];
    const ordered = unique.sort((a, b) => Number(b.isAdmission) - Number(a.isAdmission));
    // The block is named, because a lagging node would report that a call which it has not seen yet is not pending.
    const block = max(searchedTo, (await this.access.finalBlock(this.signal)).number);
    const manager = { getSchedule: (id: string) => this.getSchedule(id, block) };
    const checked = ordered.slice(0, MAX_CHECKED_CALLS);
    // A call whose state cannot be read counts as pending, so that an RPC rate limit cannot suppress its alert.
    const readyTimes = await Promise.all(checked.map(({ id }) => scheduleOf(manager, id).catch(() => undefined)));
    return [...checked.filter((_, index) => readyTimes[index] !== 0n), ...ordered.slice(MAX_CHECKED_CALLS)];
  }

  private async getSchedule(id: string, block: bigint): Promise<bigint> {
    const call = { to: this.manager, data: COUNCIL_ACCESS_MANAGER.encodeFunctionData("getSchedule", [id]) };
    const result = await this.access.request("eth_call", [call, toQuantity(block)], this.signal);
    return decodeCallResult(COUNCIL_ACCESS_MANAGER, "getSchedule", result as string);
  }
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
