import { JsonRpcProvider, type Subscriber, type Subscription } from "ethers";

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
  constructor(
    private readonly provider: JsonRpcProvider,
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
    // A failed request is ignored, because the poll is repeated at the next block.
    const receipt = await this.provider.getTransactionReceipt(this.hash).catch(() => null);
    if (receipt !== null) await this.provider.emit(this.hash, receipt);
  };
}
