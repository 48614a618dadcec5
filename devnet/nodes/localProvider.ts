import { setTimeout as delay } from "node:timers/promises";
import { JsonRpcProvider, Transaction } from "ethers";
import type { LocalNode } from "./nodes";

const CLOSED: readonly unknown[] = ["ECONNRESET", "EPIPE"];
const SEND = "eth_sendRawTransaction";
/**
 * Matches the methods that are safe to retry. A signed transaction can only execute once, but one that the node signs
 * would execute twice.
 */
const REPEATABLE = /^(eth_(?!sendTransaction)|evm_mine$)/;
/** The pause before a retry, which gives Node time to notice any other closed connections. */
const NOTICE_MS = 50;

type CallParameters = unknown[] | Record<string, unknown>;

/** An ethers provider for a local development node. */
export class LocalProvider extends JsonRpcProvider {
  /** True while each transaction sent here is mined at once, in addition to the timed blocks. */
  minesAtOnce = true;

  constructor({ url, chainId }: Pick<LocalNode, "url" | "chainId">) {
    super(url, chainId, {
      staticNetwork: true,
      batchMaxCount: 1,
      cacheTimeout: -1,
    });
  }

  override async send(method: string, params: CallParameters): Promise<unknown> {
    const result = await this.sendAgainIfClosed(method, params);
    if (this.minesAtOnce && method === SEND) await this.sendAgainIfClosed("evm_mine", []);
    return result;
  }

  /**
   * Sends a request, and retries it once if the connection was closed. The node can close a connection while this
   * process is too busy to notice.
   */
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
}
