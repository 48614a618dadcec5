import { MAX_IN_SEGMENT } from "../../../protocol/layer2/batches/meter";
import type { Ledger } from "../../../protocol/layer2/ledger/ledger";
import { leafContextOf } from "../../../protocol/layer2/transactions/leafContext";
import { signingOf } from "../../../protocol/layer2/transactions/signing";
import { readSigned, type TransactionDigests } from "../../../protocol/layer2/transactions/transactions";
import { WireReader } from "../../../protocol/layer2/wireFormat";
import type { KnownSigners } from "./knownSigners";
import type { SignatureItem, SignatureRecovery } from "./signatureBatch";

/**
 * Recovers the signers of a segment's transactions in worker threads before the segment is executed.
 *
 * Posted data does not include nonces, so they are predicted on the assumption that every transaction is valid. After
 * an invalid transaction the prediction is wrong, and execution recovers the affected signers itself.
 */
export class SignersAhead {
  /** The predicted next nonce for each nonce counter. Counters that are absent use the nonce in the L2 state. */
  private readonly nonces = new Map<string, bigint>();

  constructor(
    private readonly ledger: Ledger,
    private readonly digests: TransactionDigests,
    private readonly workers: SignatureRecovery,
    private readonly signers: KnownSigners,
  ) {}

  /** Recovers the signers of segments, given in the order of their execution. */
  async ask(bodies: readonly Uint8Array[]): Promise<void> {
    const items = bodies.flatMap((body) => this.itemsOf(body));
    this.signers.learn(items, await this.workers.recover(items));
  }

  private itemsOf(body: Uint8Array): SignatureItem[] {
    // Skip the first byte, which holds the number of L1 queue entries.
    const reader = new WireReader(body, 1);
    const items: SignatureItem[] = [];
    const leaves = { leaf: (index: number) => this.ledger.committedLeaf(index) };
    // A body can hold five times this limit, but the excess is neither executed nor charged to the batch rate limit.
    for (let count = 0; count < MAX_IN_SEGMENT; count++) {
      const signed = readSigned(reader);
      if (signed === undefined) break;
      const { transaction, signature } = signed;
      const [signing, leafContext] = [signingOf(leaves, transaction), leafContextOf(leaves, transaction)];
      if (signature === undefined || signing === undefined || leafContext === undefined) continue;
      const { holder, owner, counter } = signing;
      const predicted = this.nonces.get(counter) ?? 0n;
      const nonce = predicted > signing.nonce ? predicted : signing.nonce;
      this.nonces.set(counter, nonce + 1n);
      items.push({ digest: this.digests.digest(transaction, leafContext, { holder, owner, nonce }), signature });
    }
    return items;
  }
}
