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
/** Default number of RPC calls per second for all visitors together. */
export const TOTAL_CALLS_PER_SECOND = 200;
/** Burst size of the limits on RPC calls, in seconds' worth of calls. The web app makes many calls when it loads. */
export const RPC_BURST_SECONDS = 60;
const TIMEOUT_MS = 5_000;
const MAX_RESPONSE_BYTES = 2 * 1024 * 1024;

/** The client that causes a call. Undefined if the call serves many clients, such as the refresh of a cache. */
export type Caller = Pick<Client, "id" | "address"> | undefined;

/** Returns a caller with the limits of one client, for a kind of call whose real client is not known. */
export const callerNamed = (name: string): Caller => ({ id: name, address: name });

/** One service's share of the RPC calls that a site makes for its visitors, on all chains together. */
export class RpcBudget {
  private readonly rate: FairRate;

  constructor(service: keyof typeof RPC_PERCENT, totalCallsPerSecond: number, clock: Pick<Clock, "monotonic">) {
    this.rate = new FairRate((totalCallsPerSecond * RPC_PERCENT[service]) / 100, RPC_BURST_SECONDS, clock);
  }

  /** Counts calls that are about to be sent. Throws RATE_LIMITED if they exceed the caller's part of the share. */
  spend(caller: Caller, calls = 1): void {
    if (this.rate.allows(caller, calls)) return;
    throw new HttpError(429, "RATE_LIMITED", "Too many requests need to read the chain. Try again later.");
  }
}

/** How a service reads one chain for visitors. */
export interface VisitorRpcConfig {
  /** The chain's `visitorRpcUrl`, or its ordinary endpoints if it has none. */
  readonly urls: readonly string[];
  /** The limit for all services together, which is `web.totalCallsPerSecond`. */
  readonly totalCallsPerSecond: number;
}

/**
 * Makes the RPC calls that visitors cause, so that they cannot use up the RPC plan which posting, challenging and
 * indexing depend on. The results are not verified.
 */
export class VisitorRpc {
  private readonly endpoints: RpcClient[];

  constructor(
    urls: readonly string[],
    private readonly budget: RpcBudget,
  ) {
    this.endpoints = urls.map((url) => new RpcClient(url, TIMEOUT_MS));
  }

  /** Creates the client of a service that reads only one chain. */
  static of(service: keyof typeof RPC_PERCENT, config: VisitorRpcConfig, clock: Pick<Clock, "monotonic">): VisitorRpc {
    return new VisitorRpc(config.urls, new RpcBudget(service, config.totalCallsPerSecond, clock));
  }

  /**
   * Sends a request to one endpoint after the other, until one responds. Each attempt counts against the budget.
   * @throws `RATE_LIMITED`, `ContractRevert`, the signal's reason, or `NoResponseError` if all endpoints fail.
   */
  async request(caller: Caller, method: string, params: readonly unknown[], signal: AbortSignal): Promise<unknown> {
    const errors: Error[] = [];
    for (const endpoint of [...this.endpoints]) {
      this.budget.spend(caller);
      try {
        return await endpoint.request(method, params, signal, MAX_RESPONSE_BYTES);
      } catch (cause) {
        if (cause instanceof ContractRevert || signal.aborted) throw cause;
        errors.push(new Error(`${endpoint.name}: ${describeError(cause)}`, { cause }));
        // Later requests try this endpoint last.
        this.endpoints.push(...this.endpoints.splice(this.endpoints.indexOf(endpoint), 1));
      }
    }
    throw new NoResponseError(errors);
  }

  /** Calls a contract at the latest block, and returns the result in hex. Throws like `request`. */
  async call(caller: Caller, to: string, data: string, signal: AbortSignal): Promise<string> {
    return `${await this.request(caller, "eth_call", [{ to, data }, "latest"], signal)}`;
  }
}
