import { formatEther, getBytes } from "ethers";
import type { Args, FunctionName } from "../../protocol/contractAbi";
import { ROLLUP } from "../../protocol/abi/rollup";
import { ROLLUP_VAULT, type RollupVaultAbi } from "../../protocol/abi/rollupVault";
import { isTestChain } from "../../protocol/chains";
import { PRICE_MARGIN } from "../../protocol/layer2/l1QueueFee";
import { HttpError } from "../../runtime/http/httpError";
import { SdkError } from "../../sdk/errors";
import { L2Account, payable } from "../../sdk/layer2/l2Account";
import type { L2Signer } from "../../sdk/layer2/l2Signer";
import { ASSET } from "../../sdk/layer2/rollupClient";
import type { LeafNamed } from "../../sdk/layer2/sequencerApi";
import { Mutex } from "../../sdk/mutex";
import { UNAFFORDABLE, succeeded } from "./sponsorAccount";
import type { SponsorDeps } from "./sponsorDeps";
import { GWEI, gweiOf } from "./sponsorTables";

/**
 * Maximum number of accounts opened per day on networks without gifts. Each account counts as `dailyGifts /
 * DAILY_ACCOUNTS` against the budget.
 */
const DAILY_ACCOUNTS = 10_000n;
/** Number of attempts to send a gift. Retries are needed because another process may use the same layer 2 nonce. */
const ATTEMPTS = 3;
/** Maximum number of onboarding requests that may wait in the queue. */
const MAX_WAITING = 100;
/** Interval at which the sponsor's layer 2 balance is read while it is sufficient. */
const PURSE_MS = 30_000;

type Balance = LeafNamed<"Balance">;

/**
 * Prepares layer 2 for new players. It lists the site's games there, keeps the sponsor's layer 2 balance (the purse)
 * funded, and opens players' accounts with transfers from that balance.
 */
export class Onboarding {
  private readonly mutex = new Mutex();
  /**
   * Amounts in wei. `gift` is what a new player receives, `charge` is what each gift counts as against the daily
   * budget, and `purse` is the target for the sponsor's layer 2 balance.
   */
  private readonly terms: { readonly gift: bigint; readonly charge: bigint; readonly purse: bigint };
  private readonly hasGifts: boolean;
  private purse: { readonly balance: Balance | undefined; readonly readAt: number } | undefined;
  private readonly unlisted: Set<number>;
  private waiting = 0;
  /**
   * Day of the last refill deposit, and the monotonic time at which to check that deposit once more, because a reorg
   * may have dropped it.
   */
  private refill: { readonly day: bigint; readonly checkAt: number } | undefined;

  constructor(
    private readonly deps: SponsorDeps,
    private readonly signer: L2Signer,
    chainId: bigint,
  ) {
    const { gift, dailyGifts, games } = deps.config;
    this.hasGifts = isTestChain(chainId);
    // Opening an account takes a transfer of at least one wei, even where there are no gifts.
    this.terms = this.hasGifts
      ? { gift: payable(gift), charge: gift, purse: dailyGifts }
      : { gift: 1n, charge: dailyGifts / DAILY_ACCOUNTS, purse: GWEI };
    this.unlisted = new Set(games);
  }

  /** Throws an error that explains the fix if the sponsor's layer 2 balance is too low to onboard a player. */
  check(): void {
    if ((this.purse?.balance?.amount ?? 0n) >= this.terms.gift) return;
    const { address, reserve } = this.deps.account;
    const needed = formatEther(this.terms.purse + reserve);
    throw new Error(
      `the sponsor's layer 2 balance is empty. It is refilled once a day if ${address} has more than ${needed} BNB`,
    );
  }

  /**
   * Opens a layer 2 account for a player, and returns the amount transferred in wei. On a testnet the transfer is a
   * gift, which a player can receive again if their balance is below the site's wager.
   *
   * Throws ALREADY_FUNDED, SPONSOR_BALANCE_LOW, BUSY, or the errors of `Budget.demand`.
   */
  async welcome(guest: string, client: string): Promise<bigint> {
    const { budget } = this.deps;
    const { gift, charge } = this.terms;
    if (this.waiting >= MAX_WAITING) throw new HttpError(503, "BUSY", "Too many players are waiting. Try again later.");
    this.waiting++;
    const given = this.mutex.runExclusive(async () => {
      await budget.demand("gifts", client, charge);
      let rejection: string | undefined = "NONCE_USED";
      for (let attempt = 0; attempt < ATTEMPTS && (rejection === "NONCE_USED" || rejection === "FORGED"); attempt++) {
        rejection = await this.give(guest.toLowerCase(), client).catch((error: unknown) => {
          throw error instanceof SdkError
            ? new HttpError(503, "BUSY", "The sequencer is unavailable. Try again later.")
            : error;
        });
      }
      if (rejection !== undefined) throw new HttpError(503, "BUSY", `The sequencer rejected the gift: ${rejection}`);
      return gift;
    });
    return given.finally(() => this.waiting--);
  }

  /** Refreshes the sponsor's cached layer 2 balance, unless it was read recently and was sufficient. */
  async watch(): Promise<void> {
    const { balance, readAt = -Infinity } = this.purse ?? {};
    const isLow = 2n * (balance?.amount ?? 0n) < this.terms.purse;
    if (isLow || this.deps.clock.monotonic() >= readAt + PURSE_MS) await this.readPurse();
  }

  /**
   * Lists any of the site's games that are missing on layer 2. It also refills the sponsor's layer 2 balance when less
   * than half is left, at most once a day.
   */
  async step(signal: AbortSignal): Promise<void> {
    const { runner, account, budget, config, clock, log } = this.deps;
    if ((await runner.between(({ at }) => at !== undefined && at.head.number > 0n && !at.head.frozen)) !== true) return;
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
    const amount = this.terms.purse - held;
    if (amount <= held || amount > (await account.spare(signal))) return;
    const deposit = [ASSET.BNB, amount, account.address, index] as const;
    if (!(await this.enqueue(`purse ${day}`, "deposit", deposit, amount, signal))) return;
    this.refill = { day, checkAt: this.refill?.day === day ? Infinity : clock.monotonic() + PURSE_MS };
    log.info({ day }, "sponsor's layer 2 balance refilled");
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

  /** Signs and submits a gift. Returns the error code if the sequencer rejects it. */
  private async give(guest: string, client: string): Promise<string | undefined> {
    const { sequencer } = this.deps;
    const { gift: amount } = this.terms;
    const held = await this.needy(guest);
    const purse = await this.readPurse();
    if (purse === undefined || purse.amount < amount) {
      throw new HttpError(
        503,
        "SPONSOR_BALANCE_LOW",
        "The sponsor's layer 2 balance is too low. Contact the site's operator.",
      );
    }
    const own = new L2Account(sequencer, purse.account, this.signer);
    const [from, to] = [purse.index, getBytes(guest)];
    const signed = await (held === undefined
      ? own.signOnly({ kind: "TransferToNew", from, to, amount }, { asset: ASSET.BNB })
      : own.signOnly({ kind: "Transfer", from, to: held.index, amount }, { receiver: to, asset: ASSET.BNB }));
    // A gift from another process has either arrived by now, or competes with this one for the same nonce.
    if ((await this.needy(guest))?.amount !== held?.amount) return "NONCE_USED";
    return this.submit(signed, client);
  }

  /**
   * Charges a gift to the budget, and then submits it. The charge comes first because the gift may be executed even if
   * the response is lost or this process exits.
   */
  private async submit(signed: Uint8Array, client: string): Promise<string | undefined> {
    const { sequencer, budget } = this.deps;
    const [{ day }, { charge }] = [budget, this.terms];
    await budget.spend("gifts", client, charge);
    const rejection = await sequencer.submit([signed]).then(
      ([result]) => (result !== undefined && "status" in result ? undefined : (result?.error ?? "no response")),
      (error: SdkError) =>
        error.code === "SEQUENCER_REJECTED" && Number(error.context?.status) < 500 ? error.code : Promise.reject(error),
    );
    if (rejection !== undefined) await budget.refund("gifts", client, gweiOf(charge), day);
    return rejection;
  }

  /**
   * Returns a player's largest BNB balance, or undefined if there is none. Throws ALREADY_FUNDED if the player is not
   * eligible for a gift.
   */
  private async needy(guest: string): Promise<Balance | undefined> {
    const held = await this.richest(guest);
    if (held === undefined || (this.hasGifts && held.amount < this.deps.config.stake)) return held;
    throw new HttpError(
      409,
      "ALREADY_FUNDED",
      "This player already has an account and is not eligible for more funds.",
    );
  }

  private async readPurse(): Promise<Balance | undefined> {
    const balance = await this.richest(this.signer.address.toLowerCase());
    this.purse = { balance, readAt: this.deps.clock.monotonic() };
    return balance;
  }

  private async richest(owner: string): Promise<Balance | undefined> {
    const balances = (await this.deps.sequencer.accountsOf(owner)).flatMap((account) => account.balances);
    return balances.filter(({ asset }) => asset === ASSET.BNB).sort((a, b) => Number(b.amount - a.amount))[0];
  }
}
