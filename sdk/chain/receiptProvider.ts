import { JsonRpcProvider, type Subscriber, type Subscription } from "ethers";

/** The number of polling intervals after which a receipt is requested again, even if no new block was seen. */
const INTERVALS_PER_RETRY = 10;

/**
 * A JSON-RPC provider that tolerates a failed poll for a transaction receipt, for example when the node is unavailable
 * or `destroy` cancels the poll. With the default subscriber of ethers, such a failure causes an unhandled rejection,
 * which terminates the process.
 */
export class ReceiptProvider extends JsonRpcProvider {
  override _getSubscriber(subscription: Subscription): Subscriber {
    if (subscription.type !== "transaction") return super._getSubscriber(subscription);
    return new ReceiptSubscriber(this, subscription.hash);
  }
}

class ReceiptSubscriber implements Subscriber {
  private timer: number | undefined;

  constructor(
    private readonly provider: JsonRpcProvider,
    private readonly hash: string,
  ) {}

  start(): void {
    void this.poll();
    void this.provider.on("block", this.poll);
    this.retryLater();
  }

  stop(): void {
    if (this.timer !== undefined) this.provider._clearTimeout(this.timer);
    void this.provider.off("block", this.poll);
  }

  pause(): void {
    this.stop();
  }

  resume(): void {
    this.start();
  }

  /**
   * Polls on a timer too, because a chain that mines on demand may have no block after the one that a poll just missed.
   * The timer belongs to the provider, so `destroy` cancels it.
   */
  private retryLater(): void {
    if (this.provider.destroyed) return;
    this.timer = this.provider._setTimeout(() => {
      this.retryLater();
      void this.poll();
    }, INTERVALS_PER_RETRY * this.provider.pollingInterval);
  }

  private readonly poll = async (): Promise<void> => {
    // A failed request is ignored, because the poll is repeated.
    const receipt = await this.provider.getTransactionReceipt(this.hash).catch(() => null);
    if (receipt !== null) await this.provider.emit(this.hash, receipt);
  };
}
