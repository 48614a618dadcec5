import { extendProvider } from "hardhat/config";
import { HARDHAT_NETWORK_NAME, ProviderWrapper } from "hardhat/plugins";
import type { RequestArguments } from "hardhat/types";

/** The methods that can change the latest block of a chain that has no mining interval. */
const CHANGES_HEAD = new Set([
  "eth_sendTransaction",
  "eth_sendRawTransaction",
  "evm_mine",
  "hardhat_mine",
  "evm_revert",
]);

/**
 * While this is on, each block of the in-process chain is exactly one second later than its parent, unless a test sets
 * its timestamp. Hardhat would also add the real time that has passed, so a test that acts a few seconds before a
 * deadline would fail on a busy machine. Use `time.increase` to skip time, because `evm_increaseTime` has no effect.
 */
export const steadyClock = { isOn: false };

class SteadyClockProvider extends ProviderWrapper {
  private head = "";
  /** Requests that change the head run one at a time, so that each timestamp is set before the next block is mined. */
  private queue: Promise<unknown> = Promise.resolve();

  request(args: RequestArguments): Promise<unknown> {
    if (!steadyClock.isOn || !CHANGES_HEAD.has(args.method)) return this._wrappedProvider.request(args);
    // A transaction that reverts is mined too.
    const response = this.queue.then(() => this._wrappedProvider.request(args)).finally(() => this.setNextTimestamp());
    this.queue = response.catch(() => undefined);
    return response;
  }

  private async setNextTimestamp(): Promise<void> {
    const chain = this._wrappedProvider;
    const latest = await chain.request({ method: "eth_getBlockByNumber", params: ["latest", false] });
    const { hash, timestamp } = latest as { hash: string; timestamp: string };
    // Without a new block, a timestamp that the test has set still applies.
    if (hash === this.head) return;
    this.head = hash;
    await chain.request({ method: "evm_setNextBlockTimestamp", params: [Number(timestamp) + 1] });
  }
}

extendProvider((provider, _config, network) =>
  network === HARDHAT_NETWORK_NAME ? new SteadyClockProvider(provider) : provider,
);
