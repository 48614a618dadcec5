import { formatEther, getBytes } from "ethers";
import type { Args, FunctionName } from "../../protocol/contractAbi";
import { ROLLUP } from "../../protocol/abi/rollup";
import { ROLLUP_VAULT, type RollupVaultAbi } from "../../protocol/abi/rollupVault";
import { CLIENT_TOKEN_SECONDS } from "../../protocol/api/tokens";
import { isTestChain } from "../../protocol/chains";
import { isGuest } from "../../protocol/layer2/guest";
import { PRICE_MARGIN } from "../../protocol/layer2/l1QueueFee";
import { encodeSigned, type LeafContext, type Transaction } from "../../protocol/layer2/transactions/transactions";
import { restorePoint } from "../../runtime/backup/restoreMarker";
import { isRetriable } from "../../runtime/errors";
import { ClientCounter } from "../../runtime/http/clientLimits";
import { HttpError } from "../../runtime/http/httpError";
import { SdkError } from "../../sdk/errors";
import { checkDeposit, type DepositCheck, type VaultReader } from "../../sdk/layer2/checkDeposit";
import { payable } from "../../sdk/layer2/l2Account";
import type { L2Signer } from "../../sdk/layer2/l2Signer";
import { ASSET } from "../../sdk/layer2/rollupClient";
import type { L2Holder, LeafNamed, Submitted } from "../../sdk/layer2/sequencerApi";
import { Mutex } from "../../sdk/mutex";
import { ACCOUNT_CHARGE } from "./budget";
import { UNAFFORDABLE, succeeded } from "./sponsorAccount";
import { shareOf, type Requester, type SponsorDeps } from "./sponsorDeps";
import { GWEI, gweiOf } from "./sponsorTables";

/** The part of the purse that is meant for opening accounts, in wei. Gifts always leave at least half of it. */
const ACCOUNT_FUNDS = GWEI;
/** Number of attempts to send a transfer. Retries are needed because another process may use the same layer 2 nonce. */
const ATTEMPTS = 3;
/** The rejection codes that a competing transfer with the same nonce causes. */
const NONCE_CONFLICTS = ["NONCE_USED", "NONCE_AHEAD", "FORGED"];
/** Maximum number of transfers that are submitted together. It fits into a signer's burst quota. */
const MAX_TOGETHER = 32;
/** Maximum number of onboarding requests that may wait in the queue. */
const MAX_WAITING = 100;
/**
 * The smallest percentage of the queue that one IP address may fill, which is enough for a school class. Three
 * addresses can therefore fill the queue briefly.
 */
const MIN_QUEUE_PERCENT = 40;
/** Interval at which the sponsor's layer 2 balance is read while it is sufficient. */
const PURSE_MS = 30_000;
/** The time after its start in which a sponsor with an empty purse hurries, because a new site is waiting for it. */
const SETUP_MS = 60_000;
/**
 * How long transfers are rejected without asking a remote signer that has just failed. Otherwise every queued request
 * would wait for the signer's timeout in turn.
 */
const SIGNER_PAUSE_MS = 3_000;

const signerUnavailable = (): HttpError =>
  new HttpError(503, "BUSY", "The sponsor cannot sign transfers at the moment. Try again later.");

const queueFull = (): HttpError => new HttpError(503, "BUSY", "Too many players are waiting. Try again later.");

const tokenUsed = (): HttpError =>
  new HttpError(
    401,
    "TOKEN_USED",
    "A client token buys one account and one gift. Get another token from /tokens/challenge.",
  );

/** A balance leaf, with its account's keys and the nonce that it has reached by executed transactions. */
type Balance = LeafNamed<"Balance"> & Pick<L2Holder, "nonce" | "keys">;

/** A transfer from the purse. `amount` is what the player receives, and `charge` is what the budget records, in wei. */
interface Grant {
  readonly purpose: "accounts" | "gifts";
  readonly amount: bigint;
  readonly charge: bigint;
  /** Returns false if a player with this balance needs nothing. Throws if the player is not eligible. */
  isNeeded(held: Balance | undefined): Promise<boolean>;
}

/** A player's request that waits in the queue. */
interface Waiting {
  readonly owner: string;
  readonly client: Requester;
  readonly grant: Grant;
  attempts: number;
  /** Called with true when the transfer is accepted, and with false if the player needs none. */
  readonly resolve: (isSent: boolean) => void;
  readonly reject: (error: unknown) => void;
}

/** A signed transfer that has been charged to its client token and to the budget. */
interface Prepared {
  readonly request: Waiting;
  readonly signed: Uint8Array;
  /** Reverses those charges. */
  readonly refund: () => Promise<void>;
}

/** Returns what a transfer uses a client token for. A gift to a player without a balance also opens an account. */
const purposesOf = ({ purpose }: Grant, held: Balance | undefined): Grant["purpose"][] =>
  held === undefined ? ["accounts", purpose] : [purpose];

/**
 * Prepares layer 2 for new players. It lists the site's games there, keeps the sponsor's layer 2 balance (the purse)
 * funded, and opens players' accounts and sends their gifts with transfers from that balance.
 */
export class Onboarding {
  private readonly mutex = new Mutex();
  /** The target for the sponsor's layer 2 balance, in wei. */
  private readonly fullPurse: bigint;
  private readonly hasGifts: boolean;
  private readonly startedAt: number;
  private purse: { readonly balance: Balance | undefined; readonly readAt: number } | undefined;
  private readonly unlisted: Set<number>;
  private queue: readonly Waiting[] = [];
  /** The number of requests that are in the queue or in the current round. */
  private waiting = 0;
  /** Counts the unanswered requests of each IPv4 address or IPv6 /48. */
  private readonly pending: ClientCounter;
  /** The round of transfers that is in progress, or the most recent one. It never rejects. */
  private lastRound: Promise<void> | undefined;
  private restored: Promise<bigint | undefined> | undefined;
  /** The monotonic time until which transfers are rejected because the remote signer has failed. */
  private pausedUntil = -Infinity;
  /**
   * Day of the last refill deposit, and the monotonic time at which to check that deposit once more, because a reorg
   * may have dropped it.
   */
  private refill: { readonly day: bigint; readonly checkAt: number } | undefined;
  /** Why the vault would have rejected the last refill, and the monotonic time at which to check it again. */
  private blocked: { readonly error: DepositCheck["error"]; readonly checkAt: number } | undefined;

  constructor(
    private readonly deps: SponsorDeps,
    private readonly signer: L2Signer,
    chainId: bigint,
  ) {
    const { dailyGifts, games, ipPercent } = deps.config;
    const share = (MAX_WAITING * Math.max(MIN_QUEUE_PERCENT, ipPercent)) / 100;
    this.pending = new ClientCounter({ perClient: share, perAddress: share });
    this.hasGifts = isTestChain(chainId);
    this.fullPurse = ACCOUNT_FUNDS + (this.hasGifts ? dailyGifts : 0n);
    this.unlisted = new Set(games);
    this.startedAt = deps.clock.monotonic();
  }

  /** True while players wait for the first refill since the start. `watch` and `step` should then run at every block. */
  get isSettingUp(): boolean {
    return this.isEmpty && this.deps.clock.monotonic() < this.startedAt + SETUP_MS;
  }

  private get isEmpty(): boolean {
    return (this.purse?.balance?.amount ?? 0n) === 0n;
  }

  /** Throws an error that explains the fix if the sponsor's layer 2 balance is too low to open an account. */
  check(): void {
    if (!this.isEmpty) return;
    if (this.blocked !== undefined) {
      throw new Error(
        `the sponsor's layer 2 balance is empty, and the vault rejects deposits with ${this.blocked.error}. It is refilled once the vault accepts them`,
      );
    }
    if (this.isSettingUp && this.refill !== undefined) throw new Error("its deposit to layer 2 has not arrived yet");
    const { address, reserve } = this.deps.account;
    const needed = formatEther(this.fullPurse + reserve);
    throw new Error(
      `the sponsor's layer 2 balance is empty. It is refilled once a day if ${address} has more than ${needed} BNB. ` +
        "A refill that was just sent takes about a minute to arrive",
    );
  }

  /**
   * Opens a layer 2 account for a player with a transfer of one wei, unless the player already has one.
   *
   * Throws TOKEN_USED, SPONSOR_BALANCE_LOW, BUSY, or the errors of `Budget.demand`.
   */
  async open(player: string, client: Requester): Promise<void> {
    const isNeeded: Grant["isNeeded"] = async (held) => held === undefined;
    await this.grant(player.toLowerCase(), client, {
      purpose: "accounts",
      amount: 1n,
      charge: ACCOUNT_CHARGE,
      isNeeded,
    });
  }

  /**
   * Sends a player the gift of a test network, and returns its amount in wei. The gift also opens the player's account
   * if there is none.
   *
   * Throws ALREADY_FUNDED if the player's balance covers the site's wager, NO_GIFT, or the errors of `open`.
   */
  async fund(player: string, client: Requester): Promise<bigint> {
    const { db, config } = this.deps;
    const owner = player.toLowerCase();
    const amount = payable(config.gift);
    if (!this.hasGifts) throw new HttpError(409, "NO_GIFT", "Only test networks have gifts.");
    const isNeeded: Grant["isNeeded"] = async (held) => {
      if (held !== undefined && isGuest(held)) throw new HttpError(409, "NO_GIFT", "A guest cannot hold funds.");
      if (held !== undefined && held.amount >= (config.stake > 0n ? config.stake : amount)) return false;
      if (await db.selectFrom("sponsor_gifts").select("owner").where("owner", "=", owner).executeTakeFirst()) {
        throw new HttpError(409, "NO_GIFT", "This player has already received a gift.");
      }
      if (await this.mayHaveSpentGift(owner)) {
        throw new HttpError(409, "NO_GIFT", "This player may already have received a gift. Use a new account.");
      }
      return true;
    };
    if (!(await this.grant(owner, client, { purpose: "gifts", amount, charge: config.gift, isNeeded }))) {
      throw new HttpError(409, "ALREADY_FUNDED", "This player's balance already covers a wager.");
    }
    // Recorded only after the sequencer's receipt, so that a player whose transfer was lost can ask again.
    await db
      .insertInto("sponsor_gifts")
      .values({ owner })
      .onConflict((each) => each.doNothing())
      .execute();
    return amount;
  }

  /** Refreshes the sponsor's cached layer 2 balance, unless it was read recently and was sufficient. */
  async watch(): Promise<void> {
    const { balance, readAt = -Infinity } = this.purse ?? {};
    const isLow = 2n * (balance?.amount ?? 0n) < this.fullPurse;
    if (isLow || this.deps.clock.monotonic() >= readAt + PURSE_MS) await this.readPurse();
    await this.restoredAt();
  }

  /**
   * Lists any of the site's games that are missing on layer 2. It also refills the sponsor's layer 2 balance when less
   * than half is left, at most once a day.
   */
  async step(signal: AbortSignal): Promise<void> {
    const { account, budget, config, clock, log } = this.deps;
    if (!(await this.isQueueOpen(signal))) return;
    const listings = [...this.unlisted].map(async (game) => {
      const args = [game, ASSET.BNB] as const;
      const isListed = await account.view(ROLLUP_VAULT, config.vault, "isListed", args, signal);
      if (isListed || (await this.enqueue(`list ${game}`, "listGame", args, 0n, signal))) this.unlisted.delete(game);
    });
    await Promise.all(listings);
    // Deposit last. A funded balance makes the sponsor report ready, so the games must be listed by then.
    const { day } = budget;
    if (this.purse === undefined || this.unlisted.size > 0) return;
    if (this.refill?.day === day && clock.monotonic() < this.refill.checkAt) return;
    const { index = 0, amount: held = 0n } = this.purse.balance ?? {};
    const amount = this.fullPurse - held;
    if (amount <= held || amount > (await account.spare(signal))) {
      this.blocked = undefined;
      return;
    }
    if (!(await this.vaultAccepts(amount, signal))) return;
    const deposit = [ASSET.BNB, amount, account.address, index] as const;
    if (!(await this.enqueue(`purse ${day}`, "deposit", deposit, amount, signal))) return;
    this.refill = { day, checkAt: this.refill?.day === day ? Infinity : clock.monotonic() + PURSE_MS };
    log.info({ day }, "sponsor's layer 2 balance refilled");
  }

  /** Returns true if the L1 queue accepts entries, which it does from the first batch until a freeze. */
  private async isQueueOpen(signal: AbortSignal): Promise<boolean> {
    const { runner, account, rollup } = this.deps;
    const isOpen = (head: { number: bigint; frozen: boolean }): boolean => head.number > 0n && !head.frozen;
    if ((await runner.between(({ at }) => at !== undefined && isOpen(at.head))) === true) return true;
    // The follower sees the first batch only once it is final.
    return this.isSettingUp && isOpen(await account.view(ROLLUP, rollup, "head", [], signal));
  }

  /** Returns true if the vault would accept a refill. After a rejection, it is not asked again for `PURSE_MS`. */
  private async vaultAccepts(amount: bigint, signal: AbortSignal): Promise<boolean> {
    const { account, config, clock, log } = this.deps;
    if (this.blocked !== undefined && clock.monotonic() < this.blocked.checkAt) return false;
    const vault: VaultReader = { read: (name, args) => account.view(ROLLUP_VAULT, config.vault, name, args, signal) };
    const { error, room } = await checkDeposit(vault, { asset: ASSET.BNB, amount });
    if (error !== undefined && error !== this.blocked?.error) {
      log.warn({ reason: error, amountWei: amount, roomWei: room }, "vault does not accept the sponsor's deposit");
    }
    this.blocked = error === undefined ? undefined : { error, checkAt: clock.monotonic() + PURSE_MS };
    return error === undefined;
  }

  /**
   * Calls a vault function that adds an L1 queue entry, sending `wei` plus the entry's price. Returns true if the call
   * succeeded.
   */
  private async enqueue<Name extends FunctionName<RollupVaultAbi>>(
    key: string,
    name: Name,
    args: Args<RollupVaultAbi, Name>,
    wei: bigint,
    signal: AbortSignal,
  ) {
    const { account, rollup, config, log } = this.deps;
    const value = wei + PRICE_MARGIN * (await account.view(ROLLUP, rollup, "depositPrice", [], signal));
    const data = ROLLUP_VAULT.encodeFunctionData(name, args);
    const sent = await account.send(key, { to: config.vault, data, value }, signal);
    if (typeof sent === "string" && sent !== UNAFFORDABLE) log.warn({ key, reason: sent }, "vault call rejected");
    return succeeded(sent);
  }

  /** Sends a transfer, and returns true. Returns false if the player does not need it. */
  private async grant(owner: string, client: Requester, grant: Grant): Promise<boolean> {
    const release = this.pending.acquire({ id: client.id, address: shareOf(client) });
    if (release === undefined) throw queueFull();
    try {
      // A used token enters the queue only if it can still buy this transfer.
      if ((await this.boughtWith(client)).length > 0) {
        // The request may be a repeat of the one whose transfer is in progress.
        await this.lastRound;
        if (!(await this.qualifies(await this.richest(owner), client, grant))) return false;
      }
      return await this.grantInTurn(owner, client, grant);
    } catch (error) {
      throw error instanceof SdkError
        ? new HttpError(503, "BUSY", "The sequencer is unavailable. Try again later.")
        : error;
    } finally {
      release();
    }
  }

  /** Waits in the queue, and then sends the transfer if the player still needs it. */
  private async grantInTurn(owner: string, client: Requester, grant: Grant): Promise<boolean> {
    if (this.waiting >= MAX_WAITING) throw queueFull();
    this.waiting++;
    const sent = new Promise<boolean>((resolve, reject) => {
      this.queue = [...this.queue, { owner, client, grant, attempts: 0, resolve, reject }];
    });
    void this.mutex.runExclusive(async () => {
      while (this.queue.length > 0) {
        const round = this.takeRound();
        this.lastRound = this.sendRound(round).catch((error: unknown) => round.forEach(({ reject }) => reject(error)));
        await this.lastRound;
      }
    });
    return sent.finally(() => this.waiting--);
  }

  /**
   * Removes the next requests from the queue. New accounts are submitted together. A gift is submitted alone, because
   * only the first nonce of a round is certain to compete with an earlier transfer whose outcome is unknown.
   */
  private takeRound(): readonly Waiting[] {
    const round: Waiting[] = [];
    for (const request of this.queue) {
      const isAccount = request.grant.purpose === "accounts";
      if (round.length === 0 && !isAccount) {
        round.push(request);
        break;
      }
      const isRepeat = round.some(({ owner }) => owner === request.owner);
      if (isAccount && !isRepeat && round.length < MAX_TOGETHER) round.push(request);
    }
    this.queue = this.queue.filter((request) => !round.includes(request));
    return round;
  }

  /** Signs the transfers that a round's players still need, and submits them in one request. */
  private async sendRound(round: readonly Waiting[]): Promise<void> {
    // Read the purse first. Any earlier transfer has then either arrived, or competes for the purse's next nonce.
    const purse = await this.readPurse();
    const balances = await Promise.all(round.map(({ owner }) => this.richest(owner)));
    const transfers: Prepared[] = [];
    for (const [at, request] of round.entries()) {
      // Every transfer before this one is of one wei.
      const ahead = BigInt(transfers.length);
      const left = purse && { ...purse, nonce: purse.nonce + ahead, amount: purse.amount - ahead };
      const prepared = await this.prepare(request, balances[at], left).catch(request.reject);
      if (prepared === undefined) request.resolve(false);
      else transfers.push(prepared);
    }
    if (transfers.length === 0) return;
    const rejections = await this.submit(transfers.map(({ signed }) => signed));
    const repeated: Waiting[] = [];
    for (const [at, { request, refund }] of transfers.entries()) {
      const rejection = rejections[at];
      if (rejection === undefined) {
        request.resolve(true);
        continue;
      }
      await refund();
      request.attempts += 1;
      if (request.attempts < ATTEMPTS && NONCE_CONFLICTS.includes(rejection)) repeated.push(request);
      else request.reject(new HttpError(503, "BUSY", `The sequencer rejected the transfer: ${rejection}`));
    }
    this.queue = [...repeated, ...this.queue];
  }

  /** Returns false if the player needs no transfer. Throws if the budget or the client token does not cover it. */
  private async qualifies(held: Balance | undefined, client: Requester, grant: Grant): Promise<boolean> {
    if (!(await grant.isNeeded(held))) return false;
    await this.deps.budget.demand(grant.purpose, shareOf(client), grant.charge);
    const bought = await this.boughtWith(client);
    if (purposesOf(grant, held).some((purpose) => bought.includes(purpose))) throw tokenUsed();
    return true;
  }

  /** Returns what a client token has bought so far. Only `useToken` checks this atomically. */
  private async boughtWith({ id }: Requester): Promise<string[]> {
    const { db, clock } = this.deps;
    const rows = db.selectFrom("sponsor_tokens").select("purpose").where("subject", "=", id);
    return (await rows.where("until", ">=", BigInt(clock.now())).execute()).map(({ purpose }) => purpose);
  }

  /**
   * Signs a transfer, and charges it to the client token and the budget. The charge comes before the submission, because
   * the transfer may be executed even if the response is lost or this process exits.
   * @returns Undefined if the player needs no transfer.
   */
  private async prepare(request: Waiting, held?: Balance, purse?: Balance): Promise<Prepared | undefined> {
    const { budget } = this.deps;
    const { owner, client, grant } = request;
    const { purpose, amount, charge } = grant;
    if (!(await this.qualifies(held, client, grant))) return undefined;
    if (purse === undefined || purse.amount < amount + (purpose === "gifts" ? ACCOUNT_FUNDS / 2n : 0n)) {
      throw new HttpError(
        503,
        "SPONSOR_BALANCE_LOW",
        "The sponsor's layer 2 balance is too low. Contact the site's operator.",
      );
    }
    const from = purse.index;
    const to = getBytes(owner);
    const signed = await this.signUnlessPaused(() =>
      held === undefined
        ? this.sign(purse, { kind: "TransferToNew", from, to, amount }, { asset: ASSET.BNB })
        : this.sign(purse, { kind: "Transfer", from, to: held.index, amount }, { receiver: to, asset: ASSET.BNB }),
    );
    const release = await this.useToken(client, purposesOf(grant, held));
    const { day } = budget;
    await budget.spend(purpose, shareOf(client), charge);
    const refund = async (): Promise<void> => {
      await budget.refund(purpose, shareOf(client), gweiOf(charge), day);
      await release();
    };
    return { request, signed, refund };
  }

  /**
   * Signs a transaction with a nonce that is counted from the purse's last executed transaction. The sequencer's next
   * nonce is not safe here, because it skips transactions that wait in the mempool, and one of them may pay the same player.
   */
  private async sign({ account, nonce }: Balance, unsigned: Transaction, context: LeafContext): Promise<Uint8Array> {
    const transaction = { ...unsigned, signerSlot: 0 };
    const signedAs = { holder: account, owner: getBytes(this.signer.address), nonce };
    return encodeSigned({ transaction, signature: await this.signer.sign(transaction, context, signedAs) });
  }

  /** Calls `sign`. Throws BUSY if the sponsor's remote signer fails, or has failed a moment ago. */
  private async signUnlessPaused(sign: () => Promise<Uint8Array>): Promise<Uint8Array> {
    const { clock } = this.deps;
    if (clock.monotonic() < this.pausedUntil) throw signerUnavailable();
    try {
      return await sign();
    } catch (error) {
      if (!isRetriable(error)) throw error;
      this.pausedUntil = clock.monotonic() + SIGNER_PAUSE_MS;
      throw signerUnavailable();
    }
  }

  /**
   * Records that a client token has bought an account, a gift or both, and returns a function that reverses this.
   * Throws TOKEN_USED if it has bought one of them before.
   */
  private async useToken({ id: subject }: Requester, purposes: readonly Grant["purpose"][]) {
    const { db, clock } = this.deps;
    const now = BigInt(clock.now());
    const wanted = [...new Set(purposes)];
    await db.deleteFrom("sponsor_tokens").where("until", "<", now).execute();
    const added = await db
      .insertInto("sponsor_tokens")
      .values(wanted.map((purpose) => ({ subject, purpose, until: now + BigInt(1_000 * CLIENT_TOKEN_SECONDS) })))
      .onConflict((each) => each.doNothing())
      .returning("purpose")
      .execute();
    const release = async (): Promise<void> => {
      for (const { purpose } of added) {
        await db
          .deleteFrom("sponsor_tokens")
          .where((where) => where.and({ subject, purpose }))
          .execute();
      }
    };
    if (added.length === wanted.length) return release;
    await release();
    throw tokenUsed();
  }

  /**
   * Submits transfers, and returns the error code of each one that the sequencer rejects.
   * @throws An `SdkError` if their outcome is unknown.
   */
  private async submit(signed: readonly Uint8Array[]): Promise<readonly (string | undefined)[]> {
    const codeOf = (result: Submitted | undefined): string | undefined =>
      result !== undefined && "status" in result ? undefined : (result?.error ?? "no response");
    try {
      const results = await this.deps.sequencer.submit(signed);
      return signed.map((_, at) => codeOf(results[at]));
    } catch (error) {
      const isRejected = error instanceof SdkError && error.code === "SEQUENCER_REJECTED";
      if (!isRejected || !(Number(error.context.status) < 500)) throw error;
      return signed.map(() => error.code);
    }
  }

  /** Returns the number of layer 2 leaves at the first start after the database was restored, if it ever was. */
  private async restoredAt(): Promise<bigint | undefined> {
    const { config, sequencer } = this.deps;
    if (!this.hasGifts || config.restoreMarker === undefined) return undefined;
    this.restored ??= restorePoint(config.restoreMarker, async () => BigInt((await sequencer.info()).pending.nextLeaf));
    return this.restored.catch((error: unknown) => {
      this.restored = undefined;
      throw error;
    });
  }

  /**
   * A restored database lacks the gifts that were sent after its backup. A player who still has such a gift needs none,
   * and one who has spent it has signed a transaction with an account from before the restore.
   */
  private async mayHaveSpentGift(owner: string): Promise<boolean> {
    const leaves = await this.restoredAt();
    if (leaves === undefined) return false;
    return (await this.deps.sequencer.accountsOf(owner)).some(({ index, nonce }) => index < leaves && nonce > 0n);
  }

  private async readPurse(): Promise<Balance | undefined> {
    const balance = await this.richest(this.signer.address.toLowerCase());
    this.purse = { balance, readAt: this.deps.clock.monotonic() };
    return balance;
  }

  /** Returns an owner's largest BNB balance, or undefined if there is none. */
  private async richest(owner: string): Promise<Balance | undefined> {
    const accounts = await this.deps.sequencer.accountsOf(owner);
    const balances = accounts.flatMap(({ balances: own, nonce, keys }) =>
      own.map((balance) => ({ ...balance, nonce, keys })),
    );
    return balances.filter(({ asset }) => asset === ASSET.BNB).sort((a, b) => Number(b.amount - a.amount))[0];
  }
}
