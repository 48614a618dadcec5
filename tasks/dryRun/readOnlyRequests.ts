import { ProviderWrapper } from "hardhat/plugins";
import type { RequestArguments } from "hardhat/types";
import { isDryRun } from "./dryRun";

/** The JSON-RPC methods that neither change nor sign anything. */
const READS =
  /^(eth_(get\w+|call|estimateGas|accounts|chainId|blockNumber|gasPrice|feeHistory|maxPriorityFeePerGas|blobBaseFee|config|syncing)|net_version|web3_clientVersion|(hardhat|anvil)_(metadata|nodeInfo|get\w+)|debug_trace\w+)$/;

/** Throws if a dry run is about to make a request that is not a read. */
export function requireAllowedRequest(method: string): void {
  if (isDryRun() && !READS.test(method)) throw new TypeError(`A dry run must not call ${method}`);
}

/** Applies {@link requireAllowedRequest} to a task that uses Hardhat's provider instead of its session's. */
export class DryRunProvider extends ProviderWrapper {
  async request(args: RequestArguments): Promise<unknown> {
    requireAllowedRequest(args.method);
    return this._wrappedProvider.request(args);
  }
}
