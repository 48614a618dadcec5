import type { Ledger } from "../../../protocol/layer2/ledger/ledger";
import { leafContextOf } from "../../../protocol/layer2/transactions/leafContext";
import {
  readSigned,
  type SignerAccount,
  type Transaction,
  type TransactionDigests,
} from "../../../protocol/layer2/transactions/transactions";
import { WireReader } from "../../../protocol/layer2/wireFormat";
import type { KnownSigners } from "./knownSigners";
import type { SignatureItem, SignatureRecovery } from "./signatureBatch";

/**
 * Recovers the signers of segments in threads before the segments are executed. Nonces are not part of the data and are
 * predicted as if every transaction were valid; after an invalid one, execution recovers the signers itself.
 */
export class SignersAhead {
  /** Predicted next nonces of accounts; the ledger's if absent. */
  private readonly nonces = new Map<number, bigint>();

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
    // Skip the number of entries.
    const reader = new WireReader(body, 1);
    const items: SignatureItem[] = [];
    for (let signed = readSigned(reader); signed !== undefined; signed = readSigned(reader)) {
      const { transaction, signatures } = signed;
      const leafContext = leafContextOf({ leaf: (index) => this.ledger.committedLeaf(index) }, transaction);
      for (const [index, signature] of signatures.entries()) {
        const holder = this.signingLeaf(transaction, index);
        const signerAccount = holder === undefined ? undefined : this.signerAccount(holder);
        if (signerAccount === undefined || leafContext === undefined) continue;
        items.push({ digest: this.digests.digest(transaction, leafContext, signerAccount), signature });
      }
    }
    return items;
  }

  /** Returns the account at leaf `holder` with its next nonce. */
  private signerAccount(holder: number): SignerAccount | undefined {
    const leaf = this.ledger.committedLeaf(holder);
    if (leaf?.kind !== "Account") return undefined;
    const predicted = this.nonces.get(holder) ?? 0n;
    const nonce = predicted > leaf.nonce ? predicted : leaf.nonce;
    this.nonces.set(holder, nonce + 1n);
    return { holder, owner: leaf.owner, nonce };
  }

  private signingLeaf(transaction: Transaction, index: number): number | undefined {
    switch (transaction.kind) {
      case "OpenBalance":
      case "GrantKey":
      case "RevokeKey":
        return transaction.account;
      case "Transfer":
      case "TransferToNew":
      case "Withdraw":
        return this.holder(transaction.from);
      case "SessionOpen":
      case "SessionJoin":
        return this.holder(transaction.balance);
      case "ItemMint":
        return this.holder(transaction.allowance);
      case "ItemTransfer":
      case "ItemOffer":
      case "ItemBurn":
      case "ItemWithdraw":
        return this.holder(transaction.item);
      case "ItemBuy":
        return this.holder(transaction.pay);
      case "ItemSwap":
        return this.holder(index === 0 ? transaction.item : transaction.pay);
      case "SessionLeave":
      case "SessionMove": {
        const session = this.ledger.committedLeaf(transaction.session);
        return session?.kind === "Session" ? this.holder(session.balances[transaction.player] ?? 0) : undefined;
      }
      case "SessionTimeout":
      case "SessionSettle":
      case "CollectFees":
        return undefined;
    }
  }

  private holder(index: number): number | undefined {
    const leaf = this.ledger.committedLeaf(index);
    return leaf !== undefined && "account" in leaf ? leaf.account : undefined;
  }
}
