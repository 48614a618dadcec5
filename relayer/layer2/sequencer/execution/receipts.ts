import type { LRUCache } from "lru-cache";
import { growingCache } from "../../../../runtime/growingCache";
import type { TransactionKind } from "../../../../protocol/layer2/transactions/transactions";
import type { Place } from "./engine";
import type { RejectedTransaction } from "../rejections";

/** Status of a batch. */
export type BatchStatus = "pending" | "included" | "posted" | "certified" | "final";

/** Result of an acknowledged transaction. */
export interface Receipt {
  readonly hash: Uint8Array;
  readonly kind: TransactionKind;
  readonly place: Place;
  readonly nonce: bigint | undefined;
  /** Indices of the created leaves. */
  readonly leaves: readonly number[];
  /** The rejection reason, set if the transaction's batch was rolled back and the transaction is no longer valid. */
  readonly dropped?: RejectedTransaction;
}

export const hashKey = (hash: Uint8Array): string => Buffer.from(hash).toString("latin1");

/** A least-recently-used cache of transaction receipts, keyed by transaction hash. */
export class Receipts {
  private readonly byHash: LRUCache<string, Receipt>;

  constructor(capacity: number) {
    this.byHash = growingCache(capacity);
  }

  get(hash: Uint8Array): Receipt | undefined {
    return this.byHash.get(hashKey(hash));
  }

  clear(): void {
    this.byHash.clear();
  }

  put(receipt: Receipt): void {
    this.byHash.set(hashKey(receipt.hash), receipt);
  }
}

/** Tracks the number of the latest batch that has reached each status. */
export class Progress {
  sealed = 0n;
  posted = 0n;
  certified = 0n;
  final = 0n;

  statusOf(batch: bigint): BatchStatus {
    if (batch <= this.final) return "final";
    if (batch <= this.certified) return "certified";
    if (batch <= this.posted) return "posted";
    return batch <= this.sealed ? "included" : "pending";
  }
}
