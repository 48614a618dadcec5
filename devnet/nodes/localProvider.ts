import { setTimeout as delay } from "node:timers/promises";
import { JsonRpcProvider, Transaction, type Subscriber, type Subscription } from "ethers";
import type { LocalNode } from "./nodes";

const CLOSED: readonly unknown[] = ["ECONNRESET", "EPIPE"];
const SEND = "eth_sendRawTransaction";
/** Calls that may be repeated. A signed transaction is executed once; one that the node signs would be twice. */
const REPEATABLE = /^(eth_(?!sendTransaction)|evm_mine$)/;
/** Time in which the other closed connections are noticed, too. */
const NOTICE_MS = 50;

type CallParameters = unknown[] | Record<string, unknown>;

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

  override async send(method: string, params: CallParameters): Promise<unknown> {
    const result = await this.sendAgainIfClosed(method, params);
    if (this.minesAtOnce && method === SEND) await this.sendAgainIfClosed("evm_mine", []);
    return result;
  }

  /** A connection may be closed while this process computes and does not notice it. */
  private async sendAgainIfClosed(method: string, params: CallParameters): Promise<unknown> {
    try {
      return await super.send(method, params);
    } catch (error) {
      if (!CLOSED.includes((error as NodeJS.ErrnoException).code) || !REPEATABLE.test(method)) throw error;
    }
    await delay(NOTICE_MS);
    const hash = method === SEND ? Transaction.from((params as string[])[0]).hash : null;
    if (hash !== null && (await super.send("eth_getTransactionByHash", [hash])) !== null) return hash;
    return super.send(method, params);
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
