import { setTimeout as delay } from "node:timers/promises";
import { JsonRpcProvider, type Subscriber, type Subscription } from "ethers";
import type { LocalNode } from "./nodes";

const CLOSED: readonly unknown[] = ["ECONNRESET", "EPIPE"];
const READS = /^eth_(?!send)/;
/** Time in which the other closed connections are noticed, too. */
const NOTICE_MS = 50;

/** Provider of a local node. */
export class LocalProvider extends JsonRpcProvider {
  /** True while each transaction sent here is mined at once, in addition to the timed blocks. */
  minesAtOnce = true;

  constructor({ url, chainId }: Pick<LocalNode, "url" | "chainId">) {
    super(url, chainId, {
      staticNetwork: true,
      batchMaxCount: 1,
      cacheTimeout: -1,
      polling: true,
      pollingInterval: 100,
    });
  }

  override async send(method: string, params: unknown[] | Record<string, unknown>): Promise<unknown> {
    const result: unknown = await super.send(method, params).catch(async (error: NodeJS.ErrnoException) => {
      // A node may close idle connections, which this process does not notice while it computes.
      if (!CLOSED.includes(error.code) || !READS.test(method)) throw error;
      await delay(NOTICE_MS);
      return super.send(method, params);
    });
    if (this.minesAtOnce && method === "eth_sendRawTransaction") await super.send("evm_mine", []);
    return result;
  }

  override _getSubscriber(subscription: Subscription): Subscriber {
    if (subscription.type !== "transaction") return super._getSubscriber(subscription);
    return new ReceiptSubscriber(this, subscription.hash);
  }
}

/**
 * Waits for a transaction's receipt, also while the node does not answer, as after a machine has slept. In ethers' own
 * subscriber a failed poll is an unhandled rejection, which ends the process.
 */
class ReceiptSubscriber implements Subscriber {
  constructor(
    private readonly provider: LocalProvider,
    private readonly hash: string,
  ) {}

  start(): void {
    void this.poll();
    void this.provider.on("block", this.poll);
  }

  stop(): void {
    void this.provider.off("block", this.poll);
  }

  pause(): void {
    this.stop();
  }

  resume(): void {
    this.start();
  }

  private readonly poll = async (): Promise<void> => {
    // Polled again at the next block.
    const receipt = await this.provider.getTransactionReceipt(this.hash).catch(() => null);
    if (receipt !== null) await this.provider.emit(this.hash, receipt);
  };
}
