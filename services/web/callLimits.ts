import { RPC_BURST_SECONDS, RpcBudget } from "../../runtime/chain/endpoints/visitorRpc";
import type { Client } from "../../runtime/http/client";
import { ClientRateLimit } from "../../runtime/http/clientLimits";
import { rateLimited } from "../../runtime/http/httpError";
import type { Clock } from "../../runtime/ports";
import type { WebConfig } from "./webConfig";

/** The ceiling of an IP address, as a multiple of one client's limit. */
const CLIENTS_PER_ADDRESS = 6;

/** Rate-limits the calls to `/rpc`, both per client and in total. */
export class CallLimits {
  private readonly clients: ClientRateLimit;
  private readonly total: RpcBudget;

  constructor(
    { callsPerSecond: perSecond, totalCallsPerSecond }: Pick<WebConfig, "callsPerSecond" | "totalCallsPerSecond">,
    clock: Pick<Clock, "monotonic">,
  ) {
    const burst = RPC_BURST_SECONDS * perSecond;
    this.clients = new ClientRateLimit({ perSecond, burst, clientsPerAddress: CLIENTS_PER_ADDRESS }, clock);
    this.total = new RpcBudget("web", totalCallsPerSecond, clock);
  }

  /** Counts calls against a client's limit, whether or not they are cached. Throws RATE_LIMITED if it is exceeded. */
  countAsked(client: Client, calls: number): void {
    if (!this.clients.allows(client, calls)) throw rateLimited();
  }

  /** Counts calls that are sent to an RPC endpoint against the total. Throws RATE_LIMITED if there is no room. */
  countForwarded(client: Client, calls: number): void {
    this.total.spend(client, calls);
  }
}
