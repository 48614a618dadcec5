import { ZeroAddress, concat, getBytes, hexlify } from "ethers";
import type { LeafOf } from "../../protocol/layer2/ledger/leaves";
import { MAX_KEYS, type LeafContext, type Transaction } from "../../protocol/layer2/transactions/transactions";
import { openingOf } from "../../protocol/layer2/transition/seats";
import { floorAmount } from "../../protocol/layer2/wireFormat";
import { addressOf } from "../chain/addressOf";
import { pause } from "../chain/pause";
import { SdkError } from "../errors";
import { Turns } from "../turns";
import type { Exit } from "./exit";
import { hashing } from "./ledgerDomain";
import { LedgerSender, keySlot } from "./ledgerSender";
import type { LedgerSigner } from "./ledgerSigner";
import type { SequencerApi, Receipt, ReceiptStatus, LeafNamed, LeafPage, LedgerSession } from "./sequencerApi";
import {
  NO_ITEM,
  gameContext,
  sessionContext,
  type AccountId,
  type BalanceId,
  type GameTerms,
  type ItemId,
  type MarketId,
  type SessionId,
  type ShownSession,
} from "./terms";

/** Terms of a new session. */
export interface LedgerSessionTerms {
  readonly game: GameTerms;
  /** Stake of each player, in the asset's units; at most 35 bits of digits (`payable`). */
  readonly stake: bigint;
  readonly players: number;
  /** From 60. Below an hour the table is fast: its players trust the sequencer with this stake. */
  readonly moveSeconds: number;
  readonly lifeSeconds: number;
  /** Options of the game. */
  readonly setup: Uint8Array;
  /** Last Unix second in which it can start, at most a day ahead (`Layer2.after`). Be there until then. */
  readonly startBy: bigint;
  /** The owner that may take each other seat; default: anyone. */
  readonly guests?: readonly string[];
  /** The item that the opener shows. With one, all players may show one, and the rules must implement `IGameItems`. */
  readonly item?: ItemId;
  /** True: the others may show an item, even if the opener shows none. */
  readonly allowsItems?: boolean;
}

/** A session key's rights. */
export interface KeyGrant {
  readonly key: string;
  /** Unix seconds: the first second in which it takes no seat and spends nothing. It still plays at its seats. */
  readonly expiry: bigint;
  /** `SCOPE` bits. A key for one game cannot have `Items`. */
  readonly scope: number;
  /** The only game that the key may play; 0 for any game. */
  readonly gameId: bigint;
  /** Sum of all that it may stake or spend, in `asset`. Winnings do not refill it. */
  readonly budget: bigint;
  readonly asset: number;
  /** Slot from 1 to 4 whose key it replaces. Default: its own, else one without a key. */
  readonly slot?: number;
}

/** Pieces of an item for sale. */
export interface OfferTerms {
  /** 0 only ends an earlier offer. */
  readonly amount: bigint;
  /** Price of one piece, of which royalty and fee are deducted. */
  readonly price: bigint;
  /** Last Unix second in which it can be bought. */
  readonly until: bigint;
  /** The only owner that may buy; default: anyone. */
  readonly buyer?: string;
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
  private readonly sender: LedgerSender;

  /** @param index Leaf of the account. */
  constructor(
    private readonly sequencer: SequencerApi,
    readonly index: number,
    private readonly signer: LedgerSigner,
  ) {
    this.sender = new LedgerSender(sequencer, index, signer);
  }

  /**
   * Returns the accounts that `signer` owns or has a session key for, in the order of `SequencerApi.accountsOf`;
   * empty before the first deposit.
   * @param owner Returns only this address's accounts. Set it for a session key: strangers can grant your key access to
   * their own accounts, and anything won there is theirs.
   */
  static async of(sequencer: SequencerApi, signer: LedgerSigner, owner?: string): Promise<readonly LedgerAccount[]> {
    const address = signer.address.toLowerCase();
    const owned = await sequencer.accountsOf(owner ?? address);
    const signable = owned.filter((leaf) => leaf.owner === address || leaf.keys.some((key) => key.address === address));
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
    return this.sendTo(receiver, (owner) => [
      { kind: "Transfer", from, to, amount: exact(amount) },
      { receiver: owner, asset },
    ]);
  }

  /** Pays an address that has no account, and opens one for it; the receipt's leaves are its account and balance. */
  async transferToNew(from: number, to: string, amount: bigint, asset: number): Promise<Receipt> {
    return this.sendTo(to, (owner) => [{ kind: "TransferToNew", from, to: owner, amount: exact(amount) }, { asset }]);
  }

  /**
   * Withdraws an amount to layer 1; owner only. The exit is paid once its batch is final (`Layer2.paid`).
   * @param receiver Default: the owner.
   * @param fee Part of the amount for whoever pays the receiver at once.
   */
  async withdraw(
    from: BalanceId,
    amount: bigint,
    receiver = this.signer.address,
    fee = 0n,
  ): Promise<Receipt & { readonly exit: Exit }> {
    const { asset } = from;
    const withdrawal = { kind: "Withdraw", from: from.index, amount, fee } as const;
    const { receipt, index, signedAs, owners } = await this.create(
      [receiver],
      (address) => ({ ...withdrawal, receiver: address }),
      { asset },
    );
    const terms = { owner: hexlify(signedAs.owner), asset, amount, receiver: concat(owners).toLowerCase(), fee };
    return { ...receipt, exit: { index, kind: "Exit", ...terms, account: this.index, nonce: signedAs.nonce } };
  }

  /** Gives the account, with all that it holds, to another address; owner only. Its session keys end. */
  async changeOwner(to: string): Promise<Receipt> {
    return this.sendTo(to, (owner) => [{ kind: "ChangeOwner", account: this.index, to: owner }, {}]);
  }

  /** Mints items from an allowance to an account. */
  async mintItem({ index: allowance, id }: ItemId, to: AccountId, amount: bigint): Promise<Receipt> {
    return this.sendTo(to.owner, (receiver) => [
      { kind: "ItemMint", allowance, to: to.index, amount },
      { id, receiver },
    ]);
  }

  /** Sends items to another account. @param into Leaf of the receiver's same item to add to; 0 creates a new leaf. */
  async transferItem({ index: item, id }: ItemId, to: AccountId, amount: bigint, into = 0): Promise<Receipt> {
    return this.sendTo(to.owner, (receiver) => [
      { kind: "ItemTransfer", item, to: to.index, into, amount },
      { id, receiver },
    ]);
  }

  burnItem({ index: item, id }: ItemId, amount: bigint): Promise<Receipt> {
    return this.send({ kind: "ItemBurn", item, amount }, { id });
  }

  /** Withdraws items to layer 1; owner only. The exit is paid as in `withdraw`. */
  async withdrawItem({ index: item, id }: ItemId, amount: bigint, receiver = this.signer.address): Promise<Receipt> {
    return this.sendTo(receiver, (address) => [{ kind: "ItemWithdraw", item, amount, receiver: address }, { id }]);
  }

  /**
   * Offers pieces of an item, in place of an earlier offer. Buyers may take any number of them.
   * @param market The item's market in the asset of the price (`SequencerApi.marketsOf`, `RollupClient.listItem`).
   * @param receive Leaf of this account's balance in that asset.
   */
  async offerItem(item: ItemId, market: MarketId, receive: number, terms: OfferTerms): Promise<Receipt> {
    const { amount, price, until, buyer = ZeroAddress } = terms;
    const offer = { item: item.index, amount, receive, market: market.index, price: exact(price), until };
    const { asset, feeBps } = market;
    return this.sendTo(buyer, (owner) => [
      { kind: "ItemOffer", ...offer, buyer: owner },
      { id: item.id, asset, feeBps },
    ]);
  }

  /**
   * Buys pieces of an offer at its price for each, without the seller.
   * @param terms `validUntil` is the last Unix second in which the purchase may be executed (`Layer2.after`).
   * @param into As in `transferItem`.
   */
  async buyItem(
    item: ItemId,
    { amount, price, validUntil }: { readonly amount: bigint; readonly price: bigint; readonly validUntil: bigint },
    pay: BalanceId,
    into = 0,
  ): Promise<Receipt> {
    const sale = { item: item.index, into, amount, pay: pay.index, price: exact(price), validUntil };
    return this.send({ kind: "ItemBuy", ...sale }, { id: item.id, asset: pay.asset });
  }

  /** Grants a session key, or gives it new rights and a new budget; owner only. Throws NO_FREE_SLOT for a fifth. */
  async grantKey({ key, slot: named, ...rights }: KeyGrant): Promise<Receipt> {
    const grant = { kind: "GrantKey", account: this.index, key: getBytes(key), ...rights } as const;
    return this.sendWithSlot((account) => ({ ...grant, slot: named ?? slotFor(account, key) }));
  }

  /** Revokes a session key; callable by the owner and by the key itself. Throws NOT_A_SIGNER if the account lacks it. */
  async revokeKey(key: string): Promise<Receipt> {
    return this.sendWithSlot((account) => ({ kind: "RevokeKey", account: this.index, slot: slotOf(account, key) }));
  }

  /** Opens a session and takes its first seat. The receipt's `session` is what the other players join. */
  async openSession(balance: number, terms: LedgerSessionTerms): Promise<Receipt & { readonly session: ShownSession }> {
    const { game, players, setup, moveSeconds, lifeSeconds, startBy, guests = [], item = NO_ITEM } = terms;
    const common = { stake: exact(terms.stake), moveSeconds, lifeSeconds, startBy };
    const items = item.index !== 0 || terms.allowsItems === true ? [item.id] : [];
    const seats = { players, item: item.index, allowsItems: items.length };
    const { receipt, index, signedAs, owners } = await this.create(
      guests,
      (bytes) => ({ kind: "SessionOpen", balance, game: game.index, setup, ...common, ...seats, guests: bytes }),
      { ...gameContext(game), id: item.id },
    );
    const opening = openingOf(signedAs, signedAs.slot, setup, hashing);
    const session = { index, opening, game, seats: players, guests: owners, state: hexlify(setup), items, ...common };
    return { ...receipt, session };
  }

  /**
   * Takes a seat on exactly the terms that were shown to the player.
   * @param validUntil Last Unix second in which the seat may be taken (`Layer2.after`). If others are still missing,
   * the session can start until its `startBy`.
   * @param item The item that the player shows.
   */
  async joinSession(session: ShownSession, balance: number, validUntil: bigint, item = NO_ITEM): Promise<Receipt> {
    return this.send(
      { kind: "SessionJoin", session: session.index, balance, item: item.index, validUntil },
      sessionContext(session, item),
    );
  }

  /** Gives back the seat of a balance while the session waits for players. */
  leaveSession({ index: session, opening }: SessionId, balance: number): Promise<Receipt> {
    return this.send({ kind: "SessionLeave", session, balance }, { opening });
  }

  /** Lets a session key play at a seat, at the expense of its budget; owner only. Without a key only the owner plays. */
  async giveSeat({ index: session, opening }: SessionId, player: number, key?: string): Promise<Receipt> {
    const seat = { kind: "GiveSeat", session, player } as const;
    return this.sendWithSlot((account) => ({ ...seat, slot: key === undefined ? 0 : slotOf(account, key) }), {
      opening,
    });
  }

  /** Makes a move, which costs nothing. The sequencer refuses illegal moves. */
  play({ index: session, opening }: SessionId, player: number, move: Uint8Array): Promise<Receipt> {
    return this.send({ kind: "SessionMove", session, player, move }, { opening });
  }

  /**
   * Signs a move without the sequencer, for `RollupClient.forceSigned`.
   * @param session The session as it was last seen, after this player's last move.
   */
  async signMove(session: LedgerSession, player: number, move: Uint8Array): Promise<Uint8Array> {
    const seat = session.players[player];
    const address = this.signer.address.toLowerCase();
    if (seat === undefined || (seat.owner !== address && (seat.key !== address || seat.slot === 0))) {
      throw new SdkError("NOT_A_SIGNER", { context: { address, player } });
    }
    const signedAs = {
      holder: seat.account,
      owner: getBytes(seat.owner),
      nonce: seat.nonce,
      slot: seat.owner === address ? 0 : seat.slot,
    };
    return this.sender.sign(
      { kind: "SessionMove", session: session.index, player, move },
      sessionContext(session),
      signedAs,
    );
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
   * Signs a transaction for the next nonce and submits it. Throws LEDGER_REFUSED with the sequencer's code and remedy,
   * or SEQUENCER_SILENT without an answer; both contain its `hash`, its `nonce` and the `signed` bytes, which anyone can
   * force. A refusal is not believed: the next transaction is signed for the same nonce, so that only one of them is
   * executed, and throws NONCE_MOVED once if that nonce is used. Throws NONCE_WENT_BACK if a transaction signed for a
   * later nonce may still be executed.
   * @param expected Expected content of the named leaves: throws OTHER_TERMS if it differs.
   */
  async send(transaction: Transaction, expected: LeafContext = {}): Promise<Receipt> {
    return (await this.queue.next(() => this.sender.submit(transaction, expected))).receipt;
  }

  /**
   * Signs a transaction for the next nonce without submitting it, so that another party can submit or force it. It has
   * no effect once another transaction has used that nonce; that of a move or a leave is its seat's. Throws
   * NONCE_MOVED and NONCE_WENT_BACK as `send` does.
   */
  signOnly(transaction: Transaction, expected: LeafContext = {}): Promise<Uint8Array> {
    return this.queue.next(async () => (await this.sender.signNext(transaction, expected)).signed);
  }

  /** Sends a transaction that names a slot, which is looked up after all earlier calls: they may fill or empty it. */
  private sendWithSlot(
    build: (account: LeafOf<"Account">) => Transaction,
    expected: LeafContext = {},
  ): Promise<Receipt> {
    return this.queue.next(
      async () => (await this.sender.submit(build(await this.sender.account()), expected)).receipt,
    );
  }

  /** Sends a transaction that names an owner. A name is resolved in the call's turn, so that the calls keep their order. */
  private sendTo(owner: string, build: (address: Uint8Array) => readonly [Transaction, LeafContext]): Promise<Receipt> {
    return this.queue.next(async () => {
      const address = getBytes(await addressOf(owner, this.sequencer.names));
      return (await this.sender.submit(...build(address))).receipt;
    });
  }

  /** Submits a transaction that creates a leaf. `build` gets the addresses of `accounts`, joined. */
  private create(accounts: readonly string[], build: (addresses: Uint8Array) => Transaction, expected: LeafContext) {
    return this.queue.next(async () => {
      const owners = await Promise.all(accounts.map((account) => addressOf(account, this.sequencer.names)));
      const { receipt, signedAs } = await this.sender.submit(build(getBytes(concat(owners))), expected);
      const [index] = receipt.leaves;
      if (index === undefined || signedAs === undefined)
        throw new SdkError("SEQUENCER_FAILED", { context: { ...receipt } });
      return { receipt, index, signedAs, owners };
    });
  }
}

/** Slot of a key that the account must have. */
function slotOf(account: LeafOf<"Account">, key: string): number {
  const slot = keySlot(account, key);
  if (slot === 0) throw new SdkError("NOT_A_SIGNER", { context: { key } });
  return slot;
}

/** Slot for a grant that ends no other key: an expired one may still play at its seats. */
function slotFor(account: LeafOf<"Account">, key: string): number {
  const slot = keySlot(account, key) || keySlot(account, ZeroAddress) || account.keys.length + 1;
  if (slot > MAX_KEYS)
    throw new SdkError("NO_FREE_SLOT", { context: { keys: account.keys.map(({ address }) => hexlify(address)) } });
  return slot;
}

/** Throws AMOUNT_NOT_PAYABLE for an amount with more digits than a transfer carries. */
function exact(amount: bigint): bigint {
  const nearest = payable(amount);
  if (nearest !== amount) throw new SdkError("AMOUNT_NOT_PAYABLE", { context: { amount, nearest } });
  return amount;
}
