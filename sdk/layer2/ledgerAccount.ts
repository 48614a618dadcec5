import { concat, getBytes, hexlify, keccak256 } from "ethers";
import type { Leaf, Offer } from "../../protocol/layer2/ledger/leaves";
import {
  encodeTransaction,
  TRANSACTIONS,
  type LeafContext,
  type SignerAccount,
  type Transaction,
} from "../../protocol/layer2/transactions/transactions";
import { floorAmount } from "../../protocol/layer2/wireFormat";
import { pause } from "../chain/pause";
import { SdkError } from "../errors";
import { Turns } from "../turns";
import { leafContextFor } from "./leafContextFor";
import type { SequencerApi, Receipt, ReceiptStatus, LeafNamed, LeafPage } from "./sequencerApi";
import type { LedgerSigner } from "./ledgerSigner";
import { openingOf } from "../../protocol/layer2/transition/sessions";
import { hashing } from "./ledgerDomain";
import {
  NO_ITEM,
  gameContext,
  sessionContext,
  type AccountId,
  type BalanceId,
  type GameTerms,
  type ItemId,
  type SessionId,
  type ShownSession,
} from "./terms";

/** Terms of a new session. */
export interface LedgerSessionTerms {
  readonly game: GameTerms;
  /** Stake of each player, in the asset's units; at most 35 bits of digits (`payable`). */
  readonly stake: bigint;
  readonly players: number;
  readonly moveSeconds: number;
  readonly lifeSeconds: number;
  /** Options of the game. */
  readonly setup: Uint8Array;
  /** The item that the opener shows. With one, all players may show one, and the rules must implement `IGameItems`. */
  readonly item?: ItemId;
}

/** A session key's rights: `SCOPE` bits of `protocol/layer2/transactions/transactions`. */
export interface KeyGrant {
  readonly key: string;
  /** Unix seconds on the clock of layer 2: the first second in which the key is invalid. */
  readonly expiry: bigint;
  readonly scope: number;
  /** Leaf of the only game that the key may play; 0 for any game. */
  readonly game: number;
}

/** A signed transaction and the nonce that it is valid for. */
interface SignedFor {
  readonly hash: string;
  readonly nonce: bigint;
}

const ORDER: readonly ReceiptStatus[] = ["pending", "included", "posted", "certified", "final"];

/** Rounds `amount` down to one that a transfer or a stake can carry. */
export function payable(amount: bigint): bigint {
  return floorAmount(amount);
}

/**
 * Client of one account on layer 2, for its owner or a session key. Transactions are signed in the order of the calls.
 * A call throws OTHER_TERMS and signs nothing if a leaf is not what its arguments say.
 */
export class LedgerAccount {
  private readonly queue = new Turns();
  /** Cache of leaves, as they were at their first use. */
  private readonly known = new Map<number, Leaf | undefined>();
  /** The highest nonce used in a signature. */
  private signed = -1n;
  /** Signed transactions without an acknowledgement, by their bytes without the signature and their session. */
  private readonly open = new Map<string, SignedFor>();

  /** @param index Leaf of the account. */
  constructor(
    private readonly sequencer: SequencerApi,
    readonly index: number,
    private readonly signer: LedgerSigner,
  ) {}

  /**
   * Returns the accounts that `signer` owns or has a session key for, those that have signed something first; empty
   * before the first deposit. There may be more, which strangers have opened for the owner (`SequencerApi.leavesOf`).
   * @param owner Returns only this address's accounts. Set it for a session key: strangers can grant your key access to
   * their own accounts, and anything won there is theirs.
   */
  static async of(sequencer: SequencerApi, signer: LedgerSigner, owner?: string): Promise<readonly LedgerAccount[]> {
    const address = signer.address.toLowerCase();
    const owned = await sequencer.accountsOf(owner?.toLowerCase() ?? address);
    const signable = owned.filter((leaf) => leaf.owner === address || (leaf.keyExpiry !== 0n && leaf.key === address));
    const keyed = owner === undefined ? (await sequencer.accountsOfKey(address)).leaves : [];
    const accounts = new Set([...signable, ...keyed].map(({ index }) => index));
    return [...accounts].map((index) => new LedgerAccount(sequencer, index, signer));
  }

  /** Returns some of the account's items and allowances, oldest first. @param after Cursor: `next` of the page before. */
  items(after = 0): Promise<LeafPage> {
    return this.sequencer.itemsOf(this.index, after);
  }

  /** Returns the account's balance in an asset; undefined if it has none. */
  async balance(asset: number): Promise<LeafNamed<"Balance"> | undefined> {
    const account = await this.sequencer.account(this.index);
    if (account === undefined) throw new SdkError("UNKNOWN_LEDGER_ACCOUNT", { context: { account: this.index } });
    return account.balances.find((balance) => balance.asset === asset);
  }

  /** Opens a balance in an asset; the receipt's leaf is the balance. */
  openBalance(asset: number): Promise<Receipt> {
    return this.send({ kind: "OpenBalance", account: this.index, asset });
  }

  /**
   * Pays an amount to another balance.
   * @param from Leaf of a balance of this account. @param to Leaf of a balance in the same asset.
   * @param expected Owner and asset of `to`.
   */
  async transfer(
    from: number,
    to: number,
    amount: bigint,
    expected: { readonly receiver: string; readonly asset: number },
  ): Promise<Receipt> {
    const { receiver, asset } = expected;
    return this.send({ kind: "Transfer", from, to, amount: exact(amount) }, { receiver: getBytes(receiver), asset });
  }

  /** Pays an address that has no account, and opens one for it; the receipt's leaves are its account and balance. */
  async transferToNew(from: number, to: string, amount: bigint, asset: number): Promise<Receipt> {
    return this.send({ kind: "TransferToNew", from, to: getBytes(to), amount: exact(amount) }, { asset });
  }

  /**
   * Withdraws an amount to layer 1; owner only. The receipt's leaf is the exit, which is paid once its batch is final
   * (`RollupClient.claimExit`).
   */
  withdraw(from: number, amount: bigint): Promise<Receipt> {
    return this.send({ kind: "Withdraw", from, amount });
  }

  /** Mints items from an allowance to an account. */
  async mintItem({ index: allowance, id }: ItemId, to: AccountId, amount: bigint): Promise<Receipt> {
    return this.send({ kind: "ItemMint", allowance, to: to.index, amount }, { id, receiver: getBytes(to.owner) });
  }

  /** Sends items to another account. @param into Leaf of the receiver's same item to add to; 0 creates a new leaf. */
  async transferItem({ index: item, id }: ItemId, to: AccountId, amount: bigint, into = 0): Promise<Receipt> {
    return this.send({ kind: "ItemTransfer", item, to: to.index, into, amount }, { id, receiver: getBytes(to.owner) });
  }

  burnItem({ index: item, id }: ItemId, amount: bigint): Promise<Receipt> {
    return this.send({ kind: "ItemBurn", item, amount }, { id });
  }

  /** Withdraws items to layer 1; owner only. The exit is paid as in `withdraw`. */
  withdrawItem({ index: item, id }: ItemId, amount: bigint): Promise<Receipt> {
    return this.send({ kind: "ItemWithdraw", item, amount }, { id });
  }

  /**
   * Offers `amount` pieces of an item for `price` in all, until a Unix second, in place of an earlier offer. An amount
   * of 0 only ends that one.
   * @param receive Balance of this account that gets the price.
   */
  async offerItem(
    item: ItemId,
    receive: BalanceId,
    { amount, price, until }: Omit<Offer, "receive">,
  ): Promise<Receipt> {
    const offer = { amount, receive: receive.index, price: exact(price), until };
    return this.send({ kind: "ItemOffer", item: item.index, ...offer }, { id: item.id, asset: receive.asset });
  }

  /** Buys an item on the terms of its offer, without the seller. @param into As in `transferItem`. */
  buyItem(item: ItemId, { amount, receive, price }: Offer, pay: BalanceId, into = 0): Promise<Receipt> {
    const sale = { item: item.index, into, amount, pay: pay.index, receive, price };
    return this.send({ kind: "ItemBuy", ...sale }, { id: item.id, asset: pay.asset });
  }

  /** Grants a session key; owner only. An account has one key, and a new one replaces it. */
  grantKey({ key, expiry, scope, game }: KeyGrant): Promise<Receipt> {
    return this.send({ kind: "GrantKey", account: this.index, key: getBytes(key), expiry, scope, game });
  }

  /** Revokes the session key; callable by the owner and by the key itself. */
  revokeKey(): Promise<Receipt> {
    return this.send({ kind: "RevokeKey", account: this.index });
  }

  /** Opens a session and takes its first seat. The receipt's `session` is what the other players join. */
  async openSession(balance: number, terms: LedgerSessionTerms): Promise<Receipt & { readonly session: ShownSession }> {
    const { game, players, setup, item = NO_ITEM } = terms;
    const common = { stake: exact(terms.stake), moveSeconds: terms.moveSeconds, lifeSeconds: terms.lifeSeconds };
    const { receipt, signerAccount } = await this.submit(
      { kind: "SessionOpen", balance, game: game.index, players, setup, item: item.index, ...common },
      { ...gameContext(game), id: item.id },
    );
    const [index] = receipt.leaves;
    if (index === undefined) throw new SdkError("SEQUENCER_FAILED", { context: { ...receipt } });
    const opening = openingOf(signerAccount as SignerAccount, setup, hashing);
    const items = item.index === 0 ? [] : [item.id];
    return { ...receipt, session: { index, opening, game, seats: players, state: hexlify(setup), items, ...common } };
  }

  /** Takes a seat on exactly the terms that were shown to the player. @param item The item that the player shows. */
  async joinSession(session: ShownSession, balance: number, item = NO_ITEM): Promise<Receipt> {
    return this.send(
      { kind: "SessionJoin", session: session.index, balance, item: item.index },
      sessionContext(session, item),
    );
  }

  /** Gives the seat back while the session waits for players. */
  leaveSession({ index: session, opening }: SessionId, player: number): Promise<Receipt> {
    return this.send({ kind: "SessionLeave", session, player }, { opening });
  }

  /** Makes a move, which costs nothing. The sequencer refuses illegal moves. */
  play({ index: session, opening }: SessionId, player: number, move: Uint8Array): Promise<Receipt> {
    return this.send({ kind: "SessionMove", session, player, move }, { opening });
  }

  /** Lets the rules decide after a player has missed the deadline for a move; the sequencer does it by itself, too. */
  timeOut({ index: session }: Pick<SessionId, "index">): Promise<Receipt> {
    return this.send({ kind: "SessionTimeout", session });
  }

  /** Pays out a finished session. */
  settle({ index: session }: Pick<SessionId, "index">): Promise<Receipt> {
    return this.send({ kind: "SessionSettle", session });
  }

  /**
   * Waits until a transaction has reached a status. Throws TRANSACTION_LOST if its batch was rolled back and it is no
   * longer valid.
   */
  async reached(hash: string, status: ReceiptStatus, everyMs: number, signal: AbortSignal): Promise<Receipt> {
    for (;;) {
      const receipt = await this.sequencer.receipt(hash);
      if (receipt?.status === "rolledBack") throw new SdkError("TRANSACTION_LOST", { context: { ...receipt } });
      if (receipt !== undefined && ORDER.indexOf(receipt.status) >= ORDER.indexOf(status)) return receipt;
      signal.throwIfAborted();
      await pause(everyMs, signal);
    }
  }

  /**
   * Signs a transaction for the account's next nonce and submits it. Throws LEDGER_REFUSED with the sequencer's code
   * and remedy, or SEQUENCER_SILENT without an answer; both contain the transaction's `hash` and `nonce`, and it may
   * only be forced with that nonce. Throws SIGNED_BEFORE once if an identical transaction was sent before and may have
   * been executed, and NONCE_WENT_BACK if a transaction signed for a later nonce may still be executed.
   * @param expected Expected content of the named leaves: throws OTHER_TERMS if it differs.
   */
  async send(transaction: Transaction, expected: LeafContext = {}): Promise<Receipt> {
    return (await this.submit(transaction, expected)).receipt;
  }

  private submit(
    transaction: Transaction,
    expected: LeafContext,
  ): Promise<{ readonly receipt: Receipt; readonly signerAccount: SignerAccount | undefined }> {
    return this.queue.next(async () => {
      const { signatures } = TRANSACTIONS[transaction.kind];
      if (signatures > 1) throw new SdkError("TWO_SIGNATURES", { context: { kind: transaction.kind } });
      const body = hexlify(encodeTransaction(transaction));
      // The same bytes are another transaction in a later session at this leaf.
      const key = `${body} ${String(expected.opening)}`;
      const signerAccount = signatures === 0 ? undefined : await this.signerAccount(key);
      const signature =
        signerAccount === undefined
          ? new Uint8Array()
          : await this.signer.sign(transaction, await this.leafContext(transaction, expected), signerAccount);
      const signed = getBytes(concat([body, signature]));
      const named = { hash: keccak256(signed), nonce: signerAccount?.nonce };
      if (signerAccount !== undefined) {
        this.signed = signerAccount.nonce;
        this.open.set(key, { hash: named.hash, nonce: signerAccount.nonce });
      }
      const [result] = await this.sequencer.submit([signed]).catch((cause: unknown) => {
        if (cause instanceof SdkError) {
          throw new SdkError(cause.code, { context: { ...cause.context, ...named }, cause });
        }
        throw cause;
      });
      if (result === undefined || !("status" in result)) {
        // The cached leaves may have changed.
        this.known.clear();
        throw new SdkError("LEDGER_REFUSED", { context: { kind: transaction.kind, ...result, ...named } });
      }
      // Only one transaction per nonce is executed.
      for (const [other, { nonce }] of this.open) if (nonce === signerAccount?.nonce) this.open.delete(other);
      return { receipt: result, signerAccount };
    });
  }

  /**
   * Signs a transaction for the account's next nonce without submitting it, so that another party can. It has no effect
   * once another transaction has used that nonce. Throws the errors of `send`.
   */
  signOnly(transaction: Transaction, expected: LeafContext = {}): Promise<Uint8Array> {
    return this.queue.next(async () => {
      const account = await this.sequencer.stateOf(this.index);
      if (account?.kind !== "Account") {
        throw new SdkError("UNKNOWN_LEDGER_ACCOUNT", { context: { account: this.index } });
      }
      const signerAccount = { holder: this.index, owner: account.owner, nonce: await this.sequencer.nonce(this.index) };
      const signature = await this.signer.sign(
        transaction,
        await this.leafContext(transaction, expected),
        signerAccount,
      );
      return Uint8Array.from([...encodeTransaction(transaction), ...signature]);
    });
  }

  /**
   * Returns leaf, owner and next nonce of the account, for a transaction by its key in `open`. Throws SIGNED_BEFORE and
   * NONCE_WENT_BACK.
   */
  private async signerAccount(key: string): Promise<SignerAccount> {
    const account = this.known.get(this.index) ?? (await this.sequencer.stateOf(this.index));
    if (account?.kind !== "Account") {
      throw new SdkError("UNKNOWN_LEDGER_ACCOUNT", { context: { account: this.index } });
    }
    this.known.set(this.index, account);
    const nonce = await this.sequencer.nonce(this.index);
    if (nonce < this.signed) throw new SdkError("NONCE_WENT_BACK", { context: { nonce, signed: this.signed } });
    const before = this.open.get(key);
    if (before !== undefined && before.nonce < nonce) {
      this.open.delete(key);
      throw new SdkError("SIGNED_BEFORE", { context: { ...before } });
    }
    return { holder: this.index, owner: account.owner, nonce };
  }

  private async leafContext(transaction: Transaction, expected: LeafContext): Promise<LeafContext> {
    // A cached session may have made way for another one, and a cached item may have another holder.
    if ("session" in transaction) {
      const cached = this.known.get(transaction.session);
      if (cached?.kind !== "Session" || cached.opening !== expected.opening) this.known.delete(transaction.session);
    }
    if (transaction.kind === "ItemBuy") this.known.delete(transaction.item);
    for (let isFresh = false; ; isFresh = true) {
      const leafContext = await leafContextFor(this.sequencer, transaction, this.known);
      const name = Object.entries(expected).find(([each, value]) => !equal(leafContext[each], value))?.[0];
      if (name === undefined) return leafContext;
      this.known.clear();
      if (!isFresh) continue;
      throw new SdkError("OTHER_TERMS", {
        context: { ...transaction, [name]: expected[name], found: leafContext[name] },
      });
    }
  }
}

/** Compares two values of a field; bytes by content. */
function equal(one: LeafContext[string] | undefined, other: LeafContext[string]): boolean {
  return one instanceof Uint8Array && other instanceof Uint8Array ? hexlify(one) === hexlify(other) : one === other;
}

/** Throws AMOUNT_NOT_PAYABLE for an amount with more digits than a transfer carries. */
function exact(amount: bigint): bigint {
  const nearest = payable(amount);
  if (nearest !== amount) throw new SdkError("AMOUNT_NOT_PAYABLE", { context: { amount, nearest } });
  return amount;
}
