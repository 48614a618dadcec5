import { concat, toQuantity, type Transaction } from "ethers";
import { EMPTY_BLOB } from "../../runtime/txManager/sidecar";
import { versionedHash } from "../../protocol/layer2/batches/versionedHash";
import type { NodeClient } from "./nodeClient";

interface Waiting {
  readonly transaction: Transaction;
  readonly from: string;
  /** The raw transaction with its blobs. */
  readonly raw: string;
}

/** The maximum number of blobs in a BSC block. */
const BLOBS_A_BLOCK = 6;
const POINT_EVALUATION = "0x000000000000000000000000000000000000000a";

/** Holds blob transactions until they are mined. The node receives them just before a block that accepts blobs. */
export class BlobQueue {
  private readonly waiting = new Map<string, Waiting>();
  /** The latest block when transactions were last sent to the node. */
  private sentAt: number | undefined;
  private loaded: boolean | undefined;

  constructor(
    private readonly node: NodeClient,
    private readonly interval: number,
  ) {}

  get isEmpty(): boolean {
    return this.waiting.size === 0;
  }

  add(waiting: Waiting): void {
    this.waiting.set(place(waiting.from, waiting.transaction.nonce), waiting);
    if (this.loaded === undefined) void this.load();
  }

  at(from: string, nonce: number): Transaction | undefined {
    return this.waiting.get(place(from, nonce))?.transaction;
  }

  find(hash: string): Waiting | undefined {
    return [...this.waiting.values()].find(({ transaction }) => transaction.hash === hash);
  }

  /** Returns the sender's first nonce, starting at `next`, that no queued transaction uses. */
  nonceAfter(from: string, next: number): number {
    return this.waiting.has(place(from, next)) ? this.nonceAfter(from, next + 1) : next;
  }

  /**
   * Cleans up after the last submission, and sends the queued transactions if the next block accepts blobs. Call it
   * soon after each new block.
   */
  async follow(head: number): Promise<void> {
    if (this.loaded !== true || head === this.sentAt) return;
    if (this.sentAt !== undefined) await this.settle();
    if ((head + 1) % this.interval === 0) await this.send(head);
  }

  private async send(head: number): Promise<void> {
    this.sentAt = head;
    let free = BLOBS_A_BLOCK;
    const inOrder = [...this.waiting].sort(([, one], [, other]) => one.transaction.nonce - other.transaction.nonce);
    for (const [key, { transaction, raw }] of inOrder) {
      free -= transaction.blobVersionedHashes?.length ?? 0;
      if (free < 0) return;
      // Drop the transaction if it has become invalid.
      await this.node.ask("eth_sendRawTransaction", [raw]).catch(() => this.waiting.delete(key));
    }
  }

  /**
   * Removes mined transactions from the queue. Those that were not mined are dropped from the node's pool and stay
   * queued.
   */
  private async settle(): Promise<void> {
    this.sentAt = undefined;
    for (const [key, { transaction, from }] of this.waiting) {
      const { hash, nonce } = transaction;
      const [count] = await this.node.askAll([["eth_getTransactionCount", [from, "latest"]]]);
      if (Number(count) > nonce) this.waiting.delete(key);
      else await this.node.ask("hardhat_dropTransaction", [hash]).catch(() => undefined);
    }
  }

  /** Makes the node load its KZG trusted setup in advance, because anvil needs several seconds for that. */
  private async load(): Promise<void> {
    this.loaded = false;
    const { commitment, proof } = EMPTY_BLOB;
    const data = concat([versionedHash(commitment), new Uint8Array(64), commitment, proof]);
    await this.node.ask("eth_call", [{ to: POINT_EVALUATION, data }, "latest"]).catch(() => undefined);
    this.loaded = true;
  }
}

const place = (from: string, nonce: number): string => `${from.toLowerCase()} ${nonce}`;

/** Encodes a pending transaction for JSON-RPC. */
export function pendingTransaction({ transaction, from }: Waiting): Readonly<Record<string, unknown>> {
  const { signature } = transaction;
  const quantity = (value: bigint | number | null): string => toQuantity(value ?? 0);
  return {
    blockHash: null,
    blockNumber: null,
    transactionIndex: null,
    type: quantity(transaction.type),
    chainId: quantity(transaction.chainId),
    hash: transaction.hash,
    from,
    to: transaction.to?.toLowerCase(),
    nonce: quantity(transaction.nonce),
    value: quantity(transaction.value),
    input: transaction.data,
    gas: quantity(transaction.gasLimit),
    gasPrice: quantity(transaction.maxFeePerGas),
    maxFeePerGas: quantity(transaction.maxFeePerGas),
    maxPriorityFeePerGas: quantity(transaction.maxPriorityFeePerGas),
    maxFeePerBlobGas: quantity(transaction.maxFeePerBlobGas),
    blobVersionedHashes: transaction.blobVersionedHashes,
    accessList: transaction.accessList,
    v: quantity(signature?.yParity ?? 0),
    yParity: quantity(signature?.yParity ?? 0),
    r: signature?.r,
    s: signature?.s,
  };
}
