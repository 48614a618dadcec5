import { ZeroAddress, concat, getBytes, hexlify } from "ethers";
import type { LeafOf } from "../../protocol/layer2/ledger/leaves";
import { MAX_KEYS, type LeafContext, type Transaction } from "../../protocol/layer2/transactions/transactions";
import { openingOf } from "../../protocol/layer2/transition/seats";
import { floorAmount } from "../../protocol/layer2/wireFormat";
import { addressOf } from "../chain/addressOf";
import { SdkError } from "../errors";
import { Mutex } from "../mutex";
import { sleep } from "../sleep";
import { checkedSigner } from "./checkedSigner";
import type { Exit, FillOffer } from "./exit";
import { hashing } from "./l2Domain";
import { L2Sender, keySlot, type SignedAs } from "./l2Sender";
import type { L2Signer } from "./l2Signer";
import type { SequencerApi, Receipt, ReceiptStatus, LeafNamed, LeafPage, L2Holder, L2Session } from "./sequencerApi";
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

/** The settings of a new game session on layer 2. See `L2Account.openSession`. */
export interface L2SessionSettings {
  /** The game to play, from `SequencerApi.games`. */
  readonly game: GameTerms;
  /** Each player's wager, in the smallest unit of the game's asset. Round it with `payable` first. */
  readonly stake: bigint;
  /** The number of players, including the one who opens the session. */
  readonly players: number;
  /**
   * The time limit for each move, in seconds. The minimum is 60. A table with less than an hour is a fast table: there
   * is no time to force a move through layer 1, so the players trust the sequencer with their wagers.
   */
  readonly moveSeconds: number;
  /** The maximum duration of the game, in seconds. */
  readonly lifeSeconds: number;
  /** Game-specific options, at most 255 bytes. Pass an empty array for the game's defaults. */
  readonly setup: Uint8Array;
  /**
   * The last Unix second in which the game can start, at most one day ahead. See `Layer2.after`. Stay online until
   * then, because the game starts as soon as the last seat is taken.
   */
  readonly startBy: bigint;
  /** The addresses or names of the invited players, one for each other seat. By default, anyone can join. */
  readonly guests?: readonly string[];
  /**
   * The item that the opening player brings to the game. If it is set, every player may bring one, and the rules must
   * implement `IGameItems`.
   */
  readonly item?: ItemId;
  /** Set to true to let the other players bring an item even if the opening player brings none. */
  readonly allowsItems?: boolean;
  /**
   * Called with the session ID before the signature that pays the wager is sent. A dishonest sequencer can then open the
   * session whatever it responds, so store the ID and look for it in the posted batches.
   */
  readonly onWager?: ((opening: bigint) => void) | undefined;
}

/** The permissions of a session key, which is a secondary key that signs for an account without wallet prompts. */
export interface KeyGrant {
  /** The address of the session key. */
  readonly key: string;
  /**
   * The Unix second from which the key can no longer take seats or spend. It can still make moves in seats that it
   * already has.
   */
  readonly expiry: bigint;
  /** The actions that the key may take, as a bitwise OR of `SCOPE` values. A key for one game cannot have `Items`. */
  readonly scope: number;
  /** The ID of the only game that the key may play, or 0 for any game. */
  readonly gameId: bigint;
  /** The total that the key may wager or spend, in the smallest unit of `asset`. Winnings do not refill it. */
  readonly budget: bigint;
  /** The ID of the asset that the key may spend. */
  readonly asset: number;
  /**
   * The key slot to use, from 1 to 4. Any key in that slot is replaced. Defaults to the slot that this key already has,
   * or else to a free slot.
   */
  readonly slot?: number;
}

/** The terms of an offer to sell items. See `L2Account.offerItem`. */
export interface OfferTerms {
  /** The quantity for sale. Pass 0 to cancel an earlier offer. */
  readonly amount: bigint;
  /** The price per unit. The royalty and the marketplace fee are deducted from it. Round it with `payable` first. */
  readonly price: bigint;
  /** The last Unix second in which the offer can be accepted. */
  readonly until: bigint;
  /** The address or name of the only allowed buyer. By default, anyone can buy. */
  readonly buyer?: string;
}

const ORDER: readonly ReceiptStatus[] = ["pending", "included", "posted", "certified", "final"];

/**
 * Rounds an amount down to the nearest value that layer 2 can encode in a transfer, a wager or a price.
 *
 * These amounts are stored as a 35-bit mantissa times a power of ten, which gives at least ten significant digits.
 * Withdrawals can have any amount.
 *
 * @example
 * ```ts
 * payable(1_234_567_890_123_456_789n); // 1_234_567_890_100_000_000n
 * ```
 */
export function payable(amount: bigint): bigint {
  return floorAmount(amount);
}

/**
 * A client for one layer 2 account. It signs transactions as the account's owner or with a session key, and submits
 * them to the sequencer in the order of the calls.
 *
 * Balances, items and sessions are leaves of the layer 2 state tree, and transactions refer to them by index. Because
 * the sequencer is not trusted, methods also take what you expect a leaf to contain, such as its owner or asset. If the
 * leaf differs, the method throws `TERMS_CHANGED`. No signature is ever valid for other contents than the expected ones.
 *
 * A method that sends a transaction resolves when the sequencer has accepted it, which is not finality. Use `reached`
 * to wait for a later status, and see `send` for the errors that all of these methods can throw. Amounts are in the
 * asset's smallest unit. Receivers can be names if the `SequencerApi` has a name resolver.
 *
 * @example
 * ```ts
 * const account = await layer2.deposit(wallet, ASSET.BNB, parseEther("0.1"), signal);
 * const balance = await account.balance(ASSET.BNB);
 * if (balance !== undefined) {
 *   const receipt = await account.transferToNew(balance.index, receiver, parseEther("0.01"), ASSET.BNB);
 *   await account.reached(receipt.hash, "posted", 1_000, signal);
 * }
 * ```
 */
export class L2Account {
  /**
   * How long a transaction is sent again if the sequencer is unavailable, in milliseconds. The default outlasts a
   * failover or a restart of the sequencer. Set it to 0 to send each transaction only once.
   */
  resendMs = 60_000;
  private readonly queue = new Mutex();
  private readonly sender: L2Sender;

  /**
   * Creates a client for an existing account. Reuse the instance, because it tracks unacknowledged transactions so that
   * a retry cannot be executed twice.
   *
   * @param signer The account's owner, or one of its session keys.
   * @param known A recent copy of the account. With it, the first seat at a free table takes only one request.
   */
  constructor(
    private readonly sequencer: SequencerApi,
    /** The leaf index of the account. */
    readonly index: number,
    private readonly signer: L2Signer,
    known?: L2Holder,
  ) {
    this.sender = new L2Sender(sequencer, index, checkedSigner(signer, sequencer), this);
    if (known !== undefined) this.sender.remember(known);
  }

  /**
   * Finds the accounts that `signer` owns or has a session key for. Owned accounts come first, in the order of
   * `SequencerApi.accountsOf`.
   *
   * @param owner Restricts the result to this owner's accounts. Always set it if `signer` is a session key. An attacker
   *   can grant your key access to the attacker's own account, and would then receive anything that you win with it.
   * @returns A client for each account. The list is empty before the first deposit.
   */
  static async of(sequencer: SequencerApi, signer: L2Signer, owner?: string): Promise<readonly L2Account[]> {
    const address = signer.address.toLowerCase();
    const owned = await sequencer.accountsOf(owner ?? address);
    const signable = owned.filter((leaf) => leaf.owner === address || leaf.keys.some((key) => key.address === address));
    const keyed = owner === undefined ? (await sequencer.accountsOfKey(address)).leaves : [];
    const accounts = new Set([...signable, ...keyed].map(({ index }) => index));
    return [...accounts].map((index) => new L2Account(sequencer, index, signer));
  }

  /**
   * Returns one page of the account's items and minting allowances, oldest first.
   *
   * @param after The `next` cursor of the previous page. Omit it for the first page.
   */
  items(after = 0): Promise<LeafPage> {
    return this.sequencer.itemsOf(this.index, after);
  }

  /**
   * Returns the account's balance leaf for an asset, with its `index` and `amount`, or `undefined` if it has none.
   *
   * @throws `UNKNOWN_L2_ACCOUNT` if the account does not exist.
   */
  async balance(asset: number): Promise<LeafNamed<"Balance"> | undefined> {
    const account = await this.sequencer.account(this.index);
    if (account === undefined) throw new SdkError("UNKNOWN_L2_ACCOUNT", { context: { account: this.index } });
    return account.balances.find((balance) => balance.asset === asset);
  }

  /** Opens an empty balance in an asset. The receipt's `leaves[0]` is the index of the new balance. */
  openBalance(asset: number): Promise<Receipt> {
    return this.send({ kind: "OpenBalance", account: this.index, asset });
  }

  /**
   * Transfers funds to an existing balance.
   *
   * @param from The leaf index of one of this account's balances.
   * @param to The leaf index of the receiving balance, which must be in the same asset.
   * @param expected The owner and the asset that the receiving balance must have.
   * @throws `AMOUNT_NOT_PAYABLE` if `amount` has too many significant digits. See `payable`.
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

  /**
   * Opens a new account for an address and transfers funds to it. Use this for a receiver that has no account yet.
   *
   * @param from The leaf index of one of this account's balances.
   * @param to The address or name of the receiver.
   * @param asset The asset that the `from` balance must have.
   * @returns The receipt, whose `leaves` are the indexes of the new account and its balance.
   * @throws `AMOUNT_NOT_PAYABLE` if `amount` has too many significant digits. See `payable`.
   */
  async transferToNew(from: number, to: string, amount: bigint, asset: number): Promise<Receipt> {
    return this.sendTo(to, (owner) => [{ kind: "TransferToNew", from, to: owner, amount: exact(amount) }, { asset }]);
  }

  /**
   * Starts a withdrawal to layer 1. Only the owner can do this. The withdrawal can be claimed once its batch is final,
   * which `Layer2.paid` does for you.
   *
   * @param from The balance to withdraw from.
   * @param receiver The address or name to pay on layer 1. Defaults to the owner.
   * @param offer The part of `amount` (`fee`) that is offered to anyone who pays the receiver by `fillDeadline`, which
   *   makes this a fast withdrawal. See `fillOffer`.
   * @returns The receipt, with the new withdrawal in `exit`.
   */
  async withdraw(
    from: BalanceId,
    amount: bigint,
    receiver = this.signer.address,
    { fee, fillDeadline }: FillOffer = { fee: 0n, fillDeadline: 0n },
  ): Promise<Receipt & { readonly exit: Exit }> {
    const { asset } = from;
    const withdrawal = { kind: "Withdraw", from: from.index, amount, fee, fillDeadline } as const;
    const { receipt, index, signedAs, owners } = await this.create(
      [receiver],
      (address) => ({ ...withdrawal, receiver: address }),
      { asset },
    );
    const terms = {
      owner: hexlify(signedAs.owner),
      asset,
      amount,
      receiver: concat(owners).toLowerCase(),
      fee,
      fillDeadline,
    };
    return { ...receipt, exit: { index, kind: "Exit", ...terms, account: this.index, nonce: signedAs.nonce } };
  }

  /** Transfers the account and everything in it to a new owner, and revokes its session keys. Owner only. */
  async changeOwner(to: string): Promise<Receipt> {
    return this.sendTo(to, (owner) => [{ kind: "ChangeOwner", account: this.index, to: owner }, {}]);
  }

  /**
   * Mints `amount` items from one of this account's allowances into the account `to`. See
   * `RollupClient.depositAllowance`.
   */
  async mintItem({ index: allowance, id }: ItemId, to: AccountId, amount: bigint): Promise<Receipt> {
    return this.sendTo(to.owner, (receiver) => [
      { kind: "ItemMint", allowance, to: to.index, amount },
      { id, receiver },
    ]);
  }

  /**
   * Transfers `amount` items to another account.
   *
   * @param into The index of a leaf in which the receiver already holds this item. The default, 0, creates a new leaf.
   */
  async transferItem({ index: item, id }: ItemId, to: AccountId, amount: bigint, into = 0): Promise<Receipt> {
    return this.sendTo(to.owner, (receiver) => [
      { kind: "ItemTransfer", item, to: to.index, into, amount },
      { id, receiver },
    ]);
  }

  /** Permanently destroys `amount` of the items in one of this account's item leaves. */
  burnItem({ index: item, id }: ItemId, amount: bigint): Promise<Receipt> {
    return this.send({ kind: "ItemBurn", item, amount }, { id });
  }

  /**
   * Starts a withdrawal of items to layer 1. Only the owner can do this. Claim the items with `RollupClient.claimExit`
   * once the batch is final.
   *
   * @param receiver The address or name that receives the items on layer 1. Defaults to the owner.
   */
  async withdrawItem({ index: item, id }: ItemId, amount: bigint, receiver = this.signer.address): Promise<Receipt> {
    return this.sendTo(receiver, (address) => [{ kind: "ItemWithdraw", item, amount, receiver: address }, { id }]);
  }

  /**
   * Offers items for sale, replacing any earlier offer on the same leaf. Buyers can take any part of the quantity.
   *
   * @param market The item's market for the asset that the price is in. Find it with `SequencerApi.marketsOf`, or open
   *   it with `RollupClient.listItem`.
   * @param receive The leaf index of this account's balance in that asset, which receives the proceeds.
   * @throws `AMOUNT_NOT_PAYABLE` if the price has too many significant digits. See `payable`.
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
   * Buys items from an offer. The seller does not need to be online.
   *
   * The second argument has the quantity (`amount`), the offer's `price` per unit, and `validUntil`, the last Unix
   * second in which the purchase may be executed. See `Layer2.after`.
   *
   * @param item The seller's item leaf, from `SequencerApi.offersOf`.
   * @param pay The balance that pays for the items.
   * @param into The index of a leaf in which this account already holds the item. The default, 0, creates a new leaf.
   * @throws `AMOUNT_NOT_PAYABLE` if the price has too many significant digits.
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

  /**
   * Authorizes a session key, or replaces the permissions and budget of an existing one. Only the owner can do this.
   *
   * @throws `NO_FREE_SLOT` if the account already has four other keys, expired or not, and no `slot` is given.
   */
  async grantKey({ key, slot: named, ...rights }: KeyGrant): Promise<Receipt> {
    const grant = { kind: "GrantKey", account: this.index, key: getBytes(key), ...rights } as const;
    return this.sendWithSlot((account) => ({ ...grant, slot: named ?? slotFor(account, key) }));
  }

  /**
   * Revokes a session key. The owner or the key itself can do this.
   *
   * @param key The address of the session key.
   * @throws `NOT_A_SIGNER` if the account does not have this key.
   */
  async revokeKey(key: string): Promise<Receipt> {
    return this.sendWithSlot((account) => ({ kind: "RevokeKey", account: this.index, slot: slotOf(account, key) }));
  }

  /**
   * Opens a game session, takes its first seat, and pays the wager.
   *
   * @param balance The leaf index of the balance that pays the wager.
   * @returns The receipt, with the new session in `session`. Other players pass that to `joinSession`.
   * @throws `AMOUNT_NOT_PAYABLE` if the wager has too many significant digits. See `payable`.
   */
  async openSession(balance: number, terms: L2SessionSettings): Promise<Receipt & { readonly session: ShownSession }> {
    const { game, players, setup, moveSeconds, lifeSeconds, startBy, guests = [], item = NO_ITEM } = terms;
    const common = { stake: exact(terms.stake), moveSeconds, lifeSeconds, startBy };
    const items = item.index !== 0 || terms.allowsItems === true ? [item.id] : [];
    const seats = { players, item: item.index, allowsItems: items.length };
    const openingFor = (signer: SignedAs): bigint => openingOf(signer, signer.slot, setup, hashing);
    const { receipt, index, signedAs, owners } = await this.create(
      guests,
      (bytes) => ({ kind: "SessionOpen", balance, game: game.index, setup, ...common, ...seats, guests: bytes }),
      { ...gameContext(game), id: item.id },
      terms.stake === 0n,
      (signer) => terms.onWager?.(openingFor(signer)),
    );
    const opening = openingFor(signedAs);
    const session = { index, opening, game, seats: players, guests: owners, state: hexlify(setup), items, ...common };
    return { ...receipt, session };
  }

  /**
   * Takes a seat in a session and pays the wager. The signature covers the session's settings, so the player joins on
   * exactly the terms in `session` or not at all.
   *
   * @param session The session as it was shown to the player.
   * @param balance The leaf index of the balance that pays the wager.
   * @param validUntil The last Unix second in which the seat may be taken. See `Layer2.after`. If other seats are still
   *   free, the game can start as late as the session's `startBy`.
   * @param item The item that the player brings to the game. Defaults to none.
   * @param setup The setup that the player expects, in hex. Defaults to none. The opener chooses a session's setup, and
   *   it can decide the game. At a real-time table it is the lock, whose maker picks the winner, so pass only the lock
   *   that the lobby sent for this match, and never `session.state`.
   * @throws `UNEXPECTED_SETUP` if the session has a different setup. Nothing is signed in that case.
   */
  async joinSession(
    session: ShownSession,
    balance: number,
    validUntil: bigint,
    item = NO_ITEM,
    setup = "0x",
  ): Promise<Receipt> {
    if (session.state !== hexlify(setup)) throw new SdkError("UNEXPECTED_SETUP");
    const join = { kind: "SessionJoin", session: session.index, balance, item: item.index, validUntil } as const;
    const submit = () => this.sender.submit(join, sessionContext(session, item), session.stake === 0n);
    return (await this.queue.runExclusive(submit)).receipt;
  }

  /**
   * Leaves a session that has not started yet, and gets the wager back.
   *
   * @param balance The leaf index of the balance that paid the wager.
   */
  leaveSession({ index: session, opening }: SessionId, balance: number): Promise<Receipt> {
    return this.send({ kind: "SessionLeave", session, balance }, { opening });
  }

  /**
   * Assigns one of this account's seats to a session key, and charges the wager to that key's budget. Only the owner
   * can do this.
   *
   * @param player The seat number, counted from 0.
   * @param key The address of the session key. If it is omitted, only the owner can play the seat.
   * @throws `NOT_A_SIGNER` if the account does not have this key.
   */
  async giveSeat({ index: session, opening }: SessionId, player: number, key?: string): Promise<Receipt> {
    const seat = { kind: "GiveSeat", session, player } as const;
    return this.sendWithSlot((account) => ({ ...seat, slot: key === undefined ? 0 : slotOf(account, key) }), {
      opening,
    });
  }

  /**
   * Makes a move. Moves have no fee.
   *
   * @param player The seat number, counted from 0.
   * @param move The move in the game's own encoding, at most 255 bytes.
   * @throws `L2_REJECTED` if the sequencer rejects the move, for example because it is illegal.
   */
  play({ index: session, opening }: SessionId, player: number, move: Uint8Array): Promise<Receipt> {
    return this.send({ kind: "SessionMove", session, player, move }, { opening });
  }

  /**
   * Signs a move without contacting the sequencer.
   *
   * @param session The latest known session. It must include this player's previous move, because the seat's nonce is
   *   taken from it.
   * @param player The seat number, counted from 0.
   * @returns The signed transaction, for `RollupClient.forceSigned` or `SequencerApi.submit`.
   * @throws `NOT_A_SIGNER` if the signer is neither the seat's owner nor its session key.
   */
  async signMove(session: L2Session, player: number, move: Uint8Array): Promise<Uint8Array> {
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

  /**
   * Reports that a player has missed the deadline for a move, so that the game's rules decide what happens. Layer 2 may
   * extend the turn instead. The sequencer also sends this transaction automatically. It needs no signature.
   */
  timeOut({ index: session }: Pick<SessionId, "index">): Promise<Receipt> {
    return this.send({ kind: "SessionTimeout", session });
  }

  /** Pays out the pot of a finished game to all of its players. This needs no signature, so anyone can do it. */
  settle({ index: session }: Pick<SessionId, "index">): Promise<Receipt> {
    return this.send({ kind: "SessionSettle", session });
  }

  /**
   * Polls the sequencer until it reports that a transaction has reached `status` or a later one.
   *
   * @param hash The transaction hash from the receipt.
   * @param everyMs The polling interval, in milliseconds.
   * @returns The latest receipt.
   * @throws `TRANSACTION_LOST` if the transaction's batch was rolled back and the transaction is no longer valid.
   * @throws The signal's reason if `signal` is aborted.
   */
  async reached(hash: string, status: ReceiptStatus, everyMs: number, signal: AbortSignal): Promise<Receipt> {
    for (;;) {
      const receipt = await this.sequencer.receipt(hash);
      if (receipt?.status === "rolledBack") throw new SdkError("TRANSACTION_LOST", { context: { ...receipt } });
      if (receipt !== undefined && ORDER.indexOf(receipt.status) >= ORDER.indexOf(status)) return receipt;
      signal.throwIfAborted();
      await sleep(everyMs, signal);
    }
  }

  /**
   * Signs any transaction with the next nonce and submits it to the sequencer.
   *
   * After a network error, a timeout or HTTP status 502, 503 or 504, the same signed bytes are sent again for up to
   * `resendMs`. They can be executed only once, and a sequencer that has already executed them returns their receipt.
   * If no receipt arrives, the error is `SEQUENCER_UNAVAILABLE` even if a later copy was rejected, because the first
   * may have been executed. An unsigned transaction, such as `SessionSettle`, has no nonce and is sent only once.
   *
   * A transaction that was rejected or got no response can still be executed later, because the sequencer has its
   * signature. This client therefore signs the next transaction with the same nonce, so that only one of the two can be
   * executed. Always retry on the same `L2Account` instance.
   *
   * @param expected The expected contents of the leaves that the transaction refers to.
   * @returns The sequencer's receipt.
   * @throws `L2_REJECTED` if the sequencer rejects the transaction, with the reason in `context.error` and
   *   `context.message`, or `SEQUENCER_UNAVAILABLE` if the outcome is unknown. After a failed submission, `context`
   *   also has the `hash`, the `nonce` and the `signed` bytes in hex, which anyone can force through layer 1.
   * @throws `SEQUENCER_REJECTED` or `SEQUENCER_UNAVAILABLE` without a `hash` if a read fails before anything is signed,
   *   for example during a failover. It is safe to repeat the call.
   * @throws `NOT_A_RECEIVER` if the receiver would lose the funds or items, or `CHAIN_FAILED` if layer 1 cannot be
   *   asked about it. Nothing is signed then.
   * @throws `TERMS_CHANGED` if a leaf differs from `expected`, or `UNKNOWN_L2_LEAF` if it does not exist.
   * @throws `UNKNOWN_L2_ACCOUNT` if the account does not exist, or `NOT_A_SIGNER` if the signer cannot sign for it.
   * @throws `NONCE_MOVED`, once, if the nonce of an unacknowledged transaction has been used. That transaction may have
   *   been executed, so check before you repeat it.
   * @throws `NONCE_WENT_BACK` if the sequencer reports a lower nonce than one that this client has already signed.
   *   Transactions with the later nonces may still be executed.
   */
  async send(transaction: Transaction, expected: LeafContext = {}): Promise<Receipt> {
    return (await this.queue.runExclusive(() => this.sender.submit(transaction, expected))).receipt;
  }

  /**
   * Signs a transaction with the next nonce without submitting it, so that someone else can submit or force it. The
   * signature becomes invalid once another transaction uses that nonce. Moves and leaving a session use the seat's
   * nonce instead of the account's.
   *
   * @returns The encoded transaction with its signature.
   * @throws The same errors as `send`, including `NONCE_MOVED` and `NONCE_WENT_BACK`, except for `L2_REJECTED`.
   */
  signOnly(transaction: Transaction, expected: LeafContext = {}): Promise<Uint8Array> {
    return this.queue.runExclusive(async () => (await this.sender.signNext(transaction, expected)).signed);
  }

  /**
   * Sends a transaction that refers to a session key slot. The slot is looked up only after all earlier calls have
   * finished, because they may fill or clear it.
   */
  private sendWithSlot(
    build: (account: LeafOf<"Account">) => Transaction,
    expected: LeafContext = {},
  ): Promise<Receipt> {
    return this.queue.runExclusive(
      async () => (await this.sender.submit(build(await this.sender.account()), expected)).receipt,
    );
  }

  /**
   * Sends a transaction that refers to an owner, given as an address or name. The name is resolved inside the queue, so
   * that transactions are sent in the order of the calls.
   */
  private sendTo(owner: string, build: (address: Uint8Array) => readonly [Transaction, LeafContext]): Promise<Receipt> {
    return this.queue.runExclusive(async () => {
      const address = getBytes(await addressOf(owner, this.sequencer.names));
      return (await this.sender.submit(...build(address))).receipt;
    });
  }

  /**
   * Submits a transaction that creates a state leaf, and returns the leaf's index along with the receipt. `build`
   * receives the resolved addresses of `accounts`, concatenated.
   */
  private create(
    accounts: readonly string[],
    build: (addresses: Uint8Array) => Transaction,
    expected: LeafContext,
    isFree = false,
    onSigned?: (signedAs: SignedAs) => void,
  ) {
    return this.queue.runExclusive(async () => {
      const owners = await Promise.all(accounts.map((account) => addressOf(account, this.sequencer.names)));
      const { receipt, signedAs } = await this.sender.submit(
        build(getBytes(concat(owners))),
        expected,
        isFree,
        onSigned,
      );
      const [index] = receipt.leaves;
      if (index === undefined || signedAs === undefined) {
        throw new SdkError("SEQUENCER_FAILED", { context: { ...receipt } });
      }
      return { receipt, index, signedAs, owners };
    });
  }
}

/**
 * Returns the slot of one of the account's session keys.
 * @throws `NOT_A_SIGNER` if the account does not have the key.
 */
function slotOf(account: LeafOf<"Account">, key: string): number {
  const slot = keySlot(account, key);
  if (slot === 0) throw new SdkError("NOT_A_SIGNER", { context: { key } });
  return slot;
}

/**
 * Chooses a slot for a session key without replacing a different key. Expired keys are not replaced either, because
 * they can still make moves in their existing seats.
 * @throws `NO_FREE_SLOT` if all slots hold other keys.
 */
function slotFor(account: LeafOf<"Account">, key: string): number {
  const slot = keySlot(account, key) || keySlot(account, ZeroAddress) || account.keys.length + 1;
  if (slot > MAX_KEYS) {
    throw new SdkError("NO_FREE_SLOT", { context: { keys: account.keys.map(({ address }) => hexlify(address)) } });
  }
  return slot;
}

/**
 * Returns `amount` unchanged if a transfer can encode it exactly.
 * @throws `AMOUNT_NOT_PAYABLE` if it has too many significant digits.
 */
function exact(amount: bigint): bigint {
  const nearest = payable(amount);
  if (nearest !== amount) throw new SdkError("AMOUNT_NOT_PAYABLE", { context: { amount, nearest } });
  return amount;
}
