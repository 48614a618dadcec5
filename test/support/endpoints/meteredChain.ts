import { network } from "hardhat";
import type { RequestArguments } from "hardhat/types";

/** The range that BSC's nodes allow in a request for logs. */
export const MAX_LOG_BLOCKS = 5_000;
const FAILURE_RATE = 0.01;

/**
 * Counts the requests to the in-process chain until it is disposed of. Like a provider, it limits the range of a request
 * for logs, and fails one of them in a hundred.
 */
export class MeteredChain implements Disposable {
  requests = 0;
  logRequests = 0;
  private readonly forward = network.provider.request.bind(network.provider);
  private readonly original = { request: network.provider.request, send: network.provider.send };

  constructor(private random = 1) {
    const send = (method: string, params?: unknown[]) => this.request({ method, ...(params && { params }) });
    Object.assign(network.provider, { request: (args: RequestArguments) => this.request(args), send });
  }

  [Symbol.dispose](): void {
    Object.assign(network.provider, this.original);
  }

  private async request(args: RequestArguments): Promise<unknown> {
    this.requests += 1;
    if (args.method !== "eth_getLogs") return this.forward(args);
    this.logRequests += 1;
    const [{ fromBlock, toBlock }] = args.params as [{ fromBlock?: string; toBlock?: string }];
    const to = Number(toBlock === "latest" ? await this.forward({ method: "eth_blockNumber" }) : toBlock);
    const refuse = (message: string): Error => Object.assign(new Error(message), { code: -32_000 });
    if (to - Number(fromBlock) >= MAX_LOG_BLOCKS) throw refuse(`exceed maximum block range: ${MAX_LOG_BLOCKS}`);
    this.random = (this.random * 48_271) % 2_147_483_647;
    if (this.random % 1_000 < 1_000 * FAILURE_RATE) throw refuse("internal error");
    return this.forward(args);
  }
}
