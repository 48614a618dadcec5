import { ProviderWrapper } from "hardhat/plugins";
import type { RequestArguments } from "hardhat/types";

/**
 * Asks an RPC endpoint for its chain ID only once. A task checks the first answer, but its signers ask again before
 * they sign, so the endpoint could otherwise obtain a transaction that is valid on another chain.
 */
export class FixedChainIdProvider extends ProviderWrapper {
  private chainId: unknown;

  async request(args: RequestArguments): Promise<unknown> {
    if (args.method !== "eth_chainId") return this._wrappedProvider.request(args);
    const reported = this.chainId ?? (await this._wrappedProvider.request(args));
    this.chainId ??= reported;
    return this.chainId;
  }
}
