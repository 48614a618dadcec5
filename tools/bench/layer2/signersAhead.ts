import { MAX_IN_SEGMENT } from "../../../protocol/layer2/batches/meter";
import type { Ledger } from "../../../protocol/layer2/ledger/ledger";
import { leafContextOf } from "../../../protocol/layer2/transactions/leafContext";
import { signingOf } from "../../../protocol/layer2/transactions/signing";
import { readSigned, type TransactionDigests } from "../../../protocol/layer2/transactions/transactions";
import { WireReader } from "../../../protocol/layer2/wireFormat";
import type { KnownSigners } from "../../../relayer/layer2/signatures/knownSigners";
import type { SignatureItem, SignatureRecovery } from "../../../relayer/layer2/signatures/signatureBatch";

/**
 * Recovers the signers of valid segments in worker threads before the segments are executed. In the engine's benchmark,
 * this stands in for the sequencer, which recovers signers when it admits transactions.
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
    for (let count = 0; count < MAX_IN_SEGMENT; count++) {
      const signed = readSigned(reader);
      if (signed === undefined) break;
      const { transaction, signature } = signed;
      const signing = signingOf(leaves, transaction);
      const leafContext = leafContextOf(leaves, transaction);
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
