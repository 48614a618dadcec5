import { setTimeout as delay } from "node:timers/promises";
import { bytes, fields, quantity } from "../../../runtime/chain/endpoints/quantity";
import { rejectionOf } from "../../../runtime/chain/logs/logRejection";
import { backoffMs } from "../../../sdk/backoff";
import type { SignedTransaction, TransactionCost } from "../../store/repositories/costRepository";
import type { ChainAccess } from "../chainAccess";

const BLOB_TRANSACTION = 3n;
/** How often, and after which pauses, a rate-limited request is repeated. */
const RETRIES = { count: 5, firstMs: 500, maxMs: 8_000 } as const;

type Response = Readonly<Record<string, unknown>>;

/** Reads from receipts what transactions have cost. */
export class CostReader {
  /** @param finalBlock The number of the last block whose transactions count. */
  constructor(
    private readonly access: ChainAccess,
    private readonly finalBlock: bigint,
    private readonly signal: AbortSignal,
  ) {}

  /**
   * Returns the cost of whichever of these transactions was mined, or undefined if none has a final receipt.
   * @param rivals Transactions with the same nonce.
   */
  async minedOf(rivals: readonly SignedTransaction[]): Promise<TransactionCost | undefined> {
    for (const signed of rivals) {
      const receipt = await this.find("eth_getTransactionReceipt", signed.hash);
      if (receipt !== undefined) return this.costOf(signed, receipt);
    }
    return undefined;
  }

  /** Returns the cost of a transaction that the store does not have, or undefined unless `sender` sent it. */
  async sentBy(sender: string, hash: string): Promise<TransactionCost | undefined> {
    const found = await this.find("eth_getTransactionByHash", hash);
    if (found === undefined || bytes(found.from, "sender") !== sender.toLowerCase()) return undefined;
    const nonce = quantity(found.nonce, "nonce");
    return this.minedOf([{ hash, nonce, value: quantity(found.value, "value"), isNoop: false }]);
  }

  private async costOf(signed: SignedTransaction, receipt: Response): Promise<TransactionCost | undefined> {
    const read = (name: string): bigint => quantity(receipt[name], `${name} of a receipt`);
    if (read("blockNumber") > this.finalBlock) return undefined;
    const block = await this.find("eth_getBlockByHash", bytes(receipt.blockHash, "block hash", 32), false);
    if (block === undefined) return undefined;
    const hasSucceeded = read("status") === 1n;
    const ofCall = hasSucceeded ? "succeeded" : "reverted";
    return {
      hash: signed.hash,
      nonce: signed.nonce,
      minedAt: quantity(block.timestamp, "timestamp"),
      outcome: signed.isNoop ? "noop" : ofCall,
      gas: read("gasUsed") * read("effectiveGasPrice"),
      // Some chains fill in the blob fields of other transactions too.
      blobGas: read("type") === BLOB_TRANSACTION ? read("blobGasUsed") * read("blobGasPrice") : 0n,
      l1Fee: (receipt.l1Fee ?? null) === null ? 0n : read("l1Fee"),
      value: hasSucceeded ? signed.value : 0n,
    };
  }

  /** Looks something up by its hash. A node that has pruned it answers with null, so the others are then asked too. */
  private async find(method: string, ...params: readonly unknown[]): Promise<Response | undefined> {
    let found = await this.request(method, params);
    if (found === null && this.access.config.endpoints.length > 1) {
      const responses = await this.access.survey((endpoint) => endpoint.request(method, params, this.signal));
      found = responses.find((response) => response !== null) ?? null;
    }
    return found === null ? undefined : fields(found, `result of ${method}`);
  }

  private async request(method: string, params: readonly unknown[]): Promise<unknown> {
    const { access, signal } = this;
    for (let retries = 0; retries < RETRIES.count; retries++) {
      try {
        return await access.request(method, params, signal);
      } catch (error) {
        if (rejectionOf(error) !== "rate limit") throw error;
        await delay(backoffMs(retries, RETRIES), undefined, { signal });
      }
    }
    return access.request(method, params, signal);
  }
}
