import { ContractRevert, describeError } from "../../errors";
import type { Client } from "../../http/client";
import { FairRate } from "../../http/fairShare";
import { HttpError } from "../../http/httpError";
import type { Clock } from "../../ports";
import { NoResponseError } from "./endpointPool";
import { RpcClient } from "./rpc";

/**
 * Each service's percentage of the RPC calls that a site makes for its visitors. The shares are fixed, so the processes
 * stay within one total without depending on each other, and a flood at one service does not affect the others.
 */
export const RPC_PERCENT = { web: 58, indexer: 12, files: 8, nostr: 6, sequencer: 6, sponsor: 5, keeper: 5 } as const;
type VisitedService = keyof typeof RPC_PERCENT;
/** The services that reserve a third of their share, up to `MAX_RESERVED_PER_SECOND`, for essential calls. */
const RESERVING_SERVICES: readonly VisitedService[] = ["web", "sponsor"];
const MAX_RESERVED_PER_SECOND = 10;
/** Default number of RPC calls per second for all visitors together. */
export const TOTAL_CALLS_PER_SECOND = 200;
/** Burst size of the limits on RPC calls, in seconds' worth of calls. The web app makes many calls when it loads. */
export const RPC_BURST_SECONDS = 60;
const TIMEOUT_MS = 5_000;
const MAX_RESPONSE_BYTES = 2 * 1024 * 1024;

/** The client that causes a call. Undefined if the call serves many clients, such as the refresh of a cache. */
export type Caller = (Pick<Client, "id" | "address"> & Priority) | undefined;

interface Priority {
  /** True if the call is needed to withdraw or to finish a game, so that it may use the reserve. */
  readonly isEssential?: boolean;
}

/** Returns a caller with the limits of one client, for a kind of call whose real client is not known. */
export const callerNamed = (name: string): NonNullable<Caller> => ({ id: name, address: name });

/** One service's share of the RPC calls that a site makes for its visitors. */
export class RpcBudget {
  private readonly open: FairRate;
  private readonly reserve: FairRate;

  constructor(service: VisitedService, totalCallsPerSecond: number, clock: Pick<Clock, "monotonic">) {
    const share = (totalCallsPerSecond * RPC_PERCENT[service]) / 100;
    const reserved = RESERVING_SERVICES.includes(service) ? Math.min(share / 3, MAX_RESERVED_PER_SECOND) : 0;
    this.open = new FairRate(share - reserved, RPC_BURST_SECONDS, clock);
    this.reserve = new FairRate(reserved, RPC_BURST_SECONDS, clock);
  }

  /** Counts calls that are about to be sent. Throws RATE_LIMITED if they exceed the caller's part of the share. */
  spend(caller: Caller, calls = 1): void {
    if (this.open.allows(caller, calls)) return;
    if (caller?.isEssential === true && this.reserve.allows(caller, calls)) return;
    throw new HttpError(429, "RATE_LIMITED", "Too many requests need to read the chain. Try again later.");
  }
}

/**
 * Returns a function that gives a service that reads several chains the budget for a chain's limit. Chains with the same
 * limit share one budget.
 */
export function rpcBudgets(service: VisitedService, clock: Pick<Clock, "monotonic">): (limit: number) => RpcBudget {
  const budgets = new Map<number, RpcBudget>();
  return (limit) => {
    const budget = budgets.get(limit) ?? new RpcBudget(service, limit, clock);
    budgets.set(limit, budget);
    return budget;
  };
}

/** How a service reads one chain for visitors. */
export interface VisitorRpcConfig {
  readonly url: string;
  /** The limit for all services together. */
  readonly totalCallsPerSecond: number;
}

/**
 * Makes the RPC calls that visitors cause, so that they cannot use up the RPC plan which posting, challenging and
 * indexing depend on. The results are not verified.
 */
export class VisitorRpc {
  private readonly endpoint: RpcClient;

  constructor(
    url: string,
    private readonly budget: RpcBudget,
  ) {
    this.endpoint = new RpcClient(url, TIMEOUT_MS);
  }

  /** Creates the client of a service that reads only one chain. */
  static of(service: VisitedService, config: VisitorRpcConfig, clock: Pick<Clock, "monotonic">): VisitorRpc {
    return new VisitorRpc(config.url, new RpcBudget(service, config.totalCallsPerSecond, clock));
  }

  /**
   * Sends a request. It never fails over, because visitors would then use up one provider after the other.
   * @throws `RATE_LIMITED`, `ContractRevert`, the signal's reason, or `NoResponseError` if the endpoint fails.
   */
  async request(caller: Caller, method: string, params: readonly unknown[], signal: AbortSignal): Promise<unknown> {
    this.budget.spend(caller);
    try {
      return await this.endpoint.request(method, params, signal, MAX_RESPONSE_BYTES);
    } catch (cause) {
      if (cause instanceof ContractRevert || signal.aborted) throw cause;
      throw new NoResponseError([new Error(`${this.endpoint.name}: ${describeError(cause)}`, { cause })]);
    }
  }

  /** Calls a contract at the latest block, and returns the result in hex. Throws like `request`. */
  async call(caller: Caller, to: string, data: string, signal: AbortSignal): Promise<string> {
    return `${await this.request(caller, "eth_call", [{ to, data }, "latest"], signal)}`;
  }
}
