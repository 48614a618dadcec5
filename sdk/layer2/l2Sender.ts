import { hexlify, keccak256 } from "ethers";
import type { Leaf, LeafOf, SessionLeaf } from "../../protocol/layer2/ledger/leaves";
import { leftSeat } from "../../protocol/layer2/transactions/signing";
import {
  TRANSACTIONS,
  encodeSigned,
  type LeafContext,
  type SignerAccount,
  type Transaction,
} from "../../protocol/layer2/transactions/transactions";
import { SdkError } from "../errors";
import { leafContextFor } from "./leafContextFor";
import type { L2Signer } from "./l2Signer";
import type { SequencerApi, Receipt } from "./sequencerApi";

/** The signer of a transaction, with its slot. */
interface SignedAs extends SignerAccount {
  readonly slot: number;
}

const ACCOUNT = "account";

/**
 * Signs and submits an account's transactions, so that a sequencer's lie cannot have both a transaction and its
 * replacement executed. Its caller waits for each call before the next.
 */
export class L2Sender {
  /** Cache of leaves, as they were at their first use. */
  private readonly known = new Map<number, Leaf | undefined>();
  /** The highest nonce of the account that was used in a signature, and its slot. */
  private highest: SignedAs | undefined;
  /** The last signed transaction without an acknowledgement, by the seat or the account whose nonce it has. */
  private readonly open = new Map<string, SignedAs & { readonly hash: string }>();

  constructor(
    private readonly sequencer: SequencerApi,
    private readonly index: number,
    private readonly signer: L2Signer,
  ) {}

  /** Signs and submits. Throws as `L2Account.send`. */
  async submit(
    transaction: Transaction,
    expected: LeafContext,
  ): Promise<{ readonly receipt: Receipt; readonly signedAs?: SignedAs }> {
    if (!TRANSACTIONS[transaction.kind].signed) {
      return { receipt: await this.deliver(transaction, encodeSigned({ transaction, signature: undefined })) };
    }
    const { signed, signedAs, counter } = await this.signNext(transaction, expected);
    this.open.set(counter, { ...signedAs, hash: keccak256(signed) });
    const receipt = await this.deliver(transaction, signed, signedAs.nonce);
    this.open.delete(counter);
    if (transaction.kind === "ChangeOwner") this.known.clear();
    return { receipt, signedAs };
  }

  async signNext(transaction: Transaction, expected: LeafContext) {
    const leafContext = await this.leafContext(transaction, expected);
    const signedAs = await this.nextSigner(transaction);
    const counter = counterOf(transaction, leafContext);
    this.requireSafe(counter, signedAs);
    const signed = await this.sign(transaction, leafContext, signedAs);
    if (counter === ACCOUNT) this.highest = signedAs;
    return { signed, signedAs, counter };
  }

  /** Throws unless a signature for this nonce excludes all earlier ones that are not acknowledged. */
  private requireSafe(counter: string, { slot, nonce }: SignedAs): void {
    const { highest } = this;
    if (counter === ACCOUNT && highest?.slot === slot && nonce < highest.nonce) {
      throw new SdkError("NONCE_WENT_BACK", { context: { nonce, signed: highest.nonce } });
    }
    const before = this.open.get(counter);
    if (before === undefined || (before.slot === slot && before.nonce === nonce)) return;
    this.open.delete(counter);
    throw new SdkError("NONCE_MOVED", { context: { hash: before.hash, nonce: before.nonce } });
  }

  private async deliver({ kind }: Transaction, signed: Uint8Array, nonce?: bigint): Promise<Receipt> {
    const named = { hash: keccak256(signed), nonce, signed: hexlify(signed) };
    const [result] = await this.sequencer.submit([signed]).catch((cause: unknown) => {
      if (cause instanceof SdkError) throw new SdkError(cause.code, { context: { ...cause.context, ...named }, cause });
      throw cause;
    });
    if (result !== undefined && "status" in result) return result;
    // The cached leaves may have changed.
    this.known.clear();
    throw new SdkError("L2_REJECTED", { context: { kind, ...result, ...named } });
  }

  async sign(unsigned: Transaction, leafContext: LeafContext, { slot, ...account }: SignedAs): Promise<Uint8Array> {
    const transaction = { ...unsigned, signerSlot: slot };
    return encodeSigned({ transaction, signature: await this.signer.sign(transaction, leafContext, account) });
  }

  /** Returns the signer with its next nonce. The session of a move or a leave must have been read just before. */
  private async nextSigner(transaction: Transaction): Promise<SignedAs> {
    const { address } = this.signer;
    const cached = this.known.get(this.index);
    const account =
      cached?.kind === "Account" && signerSlot(cached, address) !== undefined ? cached : await this.account();
    const slot = signerSlot(account, address);
    if (slot === undefined) throw new SdkError("NOT_A_SIGNER", { context: { address, account: this.index } });
    const signer = { holder: this.index, owner: account.owner, slot };
    if (transaction.kind !== "SessionMove" && transaction.kind !== "SessionLeave") {
      return { ...signer, nonce: await this.sequencer.nonce(this.index, slot) };
    }
    const session = this.known.get(transaction.session) as SessionLeaf;
    const seat =
      session.seats[transaction.kind === "SessionMove" ? transaction.player : leftSeat(session, transaction)];
    return { ...signer, nonce: seat?.nonce ?? 0n };
  }

  /** Reads the account anew. */
  async account(): Promise<LeafOf<"Account">> {
    const account = await this.sequencer.stateOf(this.index);
    if (account?.kind !== "Account") throw new SdkError("UNKNOWN_L2_ACCOUNT", { context: { account: this.index } });
    this.known.set(this.index, account);
    return account;
  }

  private async leafContext(transaction: Transaction, expected: LeafContext): Promise<LeafContext> {
    // A session's seats change, and a cached item may have another holder.
    if ("session" in transaction) this.known.delete(transaction.session);
    if (transaction.kind === "ItemBuy") this.known.delete(transaction.item);
    for (let isFresh = false; ; isFresh = true) {
      const leafContext = await leafContextFor(this.sequencer, transaction, this.known);
      const name = Object.entries(expected).find(([each, value]) => !equal(leafContext[each], value))?.[0];
      if (name === undefined) return leafContext;
      this.known.clear();
      if (!isFresh) continue;
      throw new SdkError("TERMS_CHANGED", {
        context: { ...transaction, [name]: expected[name], found: leafContext[name] },
      });
    }
  }
}

/** Names the nonce that a transaction uses: its seat's, or its signer's in the account. */
function counterOf(transaction: Transaction, { opening }: LeafContext): string {
  if (transaction.kind === "SessionMove") return `${String(opening)} seat ${transaction.player}`;
  return transaction.kind === "SessionLeave" ? `${String(opening)} balance ${transaction.balance}` : ACCOUNT;
}

/** Slot from 1 of a key; 0 if the account does not have it. */
export function keySlot({ keys }: LeafOf<"Account">, key: string): number {
  return keys.findIndex(({ address }) => hexlify(address) === key.toLowerCase()) + 1;
}

/** Slot of a signer: 0 for the owner; undefined for a stranger. */
function signerSlot(account: LeafOf<"Account">, address: string): number | undefined {
  return hexlify(account.owner) === address.toLowerCase() ? 0 : keySlot(account, address) || undefined;
}

/** Compares two values of a field; bytes by content. */
function equal(one: LeafContext[string] | undefined, other: LeafContext[string]): boolean {
  return one instanceof Uint8Array && other instanceof Uint8Array ? hexlify(one) === hexlify(other) : one === other;
}
