import { RPC_BURST_SECONDS, rpcBudgets, type Caller } from "../../runtime/chain/endpoints/visitorRpc";
import type { Client } from "../../runtime/http/client";
import { ClientRateLimit } from "../../runtime/http/clientLimits";
import { rateLimited } from "../../runtime/http/httpError";
import type { Clock } from "../../runtime/ports";

/** The ceiling of an IP address, as a multiple of one client's limit. */
const CLIENTS_PER_ADDRESS = 6;

/** Rate-limits the calls to one chain's `/rpc` route, both per client and in total. */
export interface CallLimits {
  /** Counts calls against a client's limit, whether or not they are cached. Throws RATE_LIMITED if it is exceeded. */
  countAsked(client: Client, calls: number): void;
  /** Counts calls that are sent to an RPC endpoint against the total. Throws RATE_LIMITED if there is no room. */
  countForwarded(caller: Caller, calls: number): void;
}

/**
 * Returns a function that creates a chain's limits from the total for its visitors.
 * @param perSecond One client's limit, on all chains together.
 */
export function callLimits(perSecond: number, clock: Pick<Clock, "monotonic">): (total: number) => CallLimits {
  const burst = RPC_BURST_SECONDS * perSecond;
  const clients = new ClientRateLimit({ perSecond, burst, clientsPerAddress: CLIENTS_PER_ADDRESS }, clock);
  const budgetFor = rpcBudgets("web", clock);
  return (total) => ({
    countAsked(client, calls) {
      if (!clients.allows(client, calls)) throw rateLimited();
    },
    countForwarded: (caller, calls) => budgetFor(total).spend(caller, calls),
  });
}
