import { getBytes, keccak256 } from "ethers";
import { ROLLUP } from "../../protocol/abi/rollup";
import { PRICE_MARGIN } from "../../protocol/layer2/l1QueueFee";
import { readSigned, type SignedTransaction } from "../../protocol/layer2/transactions/transactions";
import { RESULT } from "../../protocol/layer2/transition/result";
import { applyTransaction } from "../../protocol/layer2/transition/transition";
import { WireReader } from "../../protocol/layer2/wireFormat";
import type { RollupAt, RollupView } from "../../relayer/layer2/contract/rollupView";
import type { Follower } from "../../relayer/layer2/follower/follower";
import { Draft } from "../../relayer/layer2/sequencer/execution/draft";
import { ReadCache } from "../../runtime/chain/readCache";
import { HttpError, rateLimited } from "../../runtime/http/httpError";
import { RateLimit } from "../../runtime/http/rateLimit";
import { ASSET } from "../../sdk/layer2/rollupClient";
import { Mutex } from "../../sdk/mutex";
import { EVERYBODY, percentFor, reservePercentFor } from "./budget";
import { succeeded } from "./sponsorAccount";
import { readForRequest, settleAll, type SponsorDeps } from "./sponsorDeps";
import { GWEI, gweiOf, type ForceRow } from "./sponsorTables";

/** Gas of `Rollup.force`, rounded up. */
const FORCE_GAS = 120_000n;
/** Maximum number of transactions that one step checks. */
const AT_ONCE = 8;
/** Time after which a transaction that was queued, or that the sponsor could not afford, is checked again. */
const AGAIN_MS = 60_000;
/**
 * Maximum number of times that a transaction is submitted to the sequencer before it is forced. It is small because all
 * submissions count against the sponsor's own limits at the sequencer.
 */
const SUBMISSIONS = 4;
/** Time for which the L1 queue's price and the pause of moves are cached, so that requests cause no chain reads. */
const CACHE_MS = 10_000;
/** Limits on running a game's rules for a request, as a rate per second and a burst size. */
const RULES_RATES = { perSeat: [0.2, 20], smallTables: [5, 200] } as const;

type Parsed = SignedTransaction & { readonly subject: string };

/** What a transaction protects: its wager or amount in wei, and the seat or balance to which its cost is charged. */
interface AtRisk {
  readonly value: bigint;
  readonly client: string;
}

/** Reads what a transaction protects from the follower's state. An asset other than BNB counts as worth nothing. */
function atRiskIn({ replica: { ledger } }: Follower, { transaction, subject }: Parsed): AtRisk {
  const valueIn = (index: number, amount: bigint): bigint => {
    const leaf = ledger.committedLeaf(index);
    return (leaf?.kind === "Balance" || leaf?.kind === "Game") && leaf.asset === ASSET.BNB ? amount : 0n;
  };
  if (transaction.kind === "Withdraw") return { value: valueIn(transaction.from, transaction.amount), client: subject };
  const session = transaction.kind === "SessionMove" ? ledger.committedLeaf(transaction.session) : undefined;
  if (session?.kind !== "Session") return { value: 0n, client: subject };
  // A session's leaf is reused, so the opening tells its tables apart.
  return { value: valueIn(session.game, session.stake), client: `${subject} at ${session.opening}` };
}

/**
 * Parses exactly one signed move or withdrawal. `subject` identifies the seat or the balance that it acts on. Throws
 * BAD_REQUEST for any other input.
 */
function parse(signed: string): Parsed {
  const reader = new WireReader(getBytes(signed));
  const read = readSigned(reader);
  if (read !== undefined && reader.left === 0) {
    const { transaction } = read;
    if (transaction.kind === "Withdraw") return { ...read, subject: `balance ${transaction.from}` };
    if (transaction.kind === "SessionMove") {
      return { ...read, subject: `seat ${transaction.player} of ${transaction.session}` };
    }
  }
  throw new HttpError(400, "BAD_REQUEST", "signed: expected one signed move or withdrawal");
}

/**
 * Forces the inclusion of players' signed moves and withdrawals through the L1 queue if the sequencer does not execute
 * them.
 */
export class Forces {
  private readonly mutex = new Mutex();
  private readonly prices: ReadCache<{ readonly cost: bigint }>;
  private readonly halts: ReadCache<Awaited<ReturnType<RollupView["movesHalt"]>>>;
  private readonly seatRate: RateLimit;
  private readonly smallTableRate: RateLimit;

  constructor(private readonly deps: SponsorDeps) {
    this.prices = new ReadCache(CACHE_MS, deps.clock);
    this.halts = new ReadCache(CACHE_MS, deps.clock);
    this.seatRate = new RateLimit(...RULES_RATES.perSeat, deps.clock);
    this.smallTableRate = new RateLimit(...RULES_RATES.smallTables, deps.clock);
  }

  /**
   * Accepts a transaction that is valid in the latest posted state. The sponsor forces it unless a batch includes it
   * within `forceAfterSeconds`. No limit depends on who sends the request, so an attacker cannot lock out a player by
   * sharing that player's IP address.
   *
   * Throws BAD_REQUEST, NOT_APPLICABLE, FORCE_ALREADY_PENDING, SPONSOR_BALANCE_LOW, BUDGET_SPENT or RATE_LIMITED.
   */
  async request(signed: string, signal: AbortSignal): Promise<void> {
    const { db } = this.deps;
    const simulate = (text: string, admits?: (atRisk: AtRisk) => boolean) =>
      readForRequest(this.deps, (node, limited) => this.simulate(parse(text), node, limited, admits), signal);
    const { subject } = parse(signed);
    const row = await db.selectFrom("sponsor_forces").selectAll().where("subject", "=", subject).executeTakeFirst();
    const atRisk = await simulate(signed, (found) => this.mayRunRules(found));
    if (atRisk === "invalid") {
      const message =
        "The transaction is not valid in the latest posted state. " +
        "It was already executed, or it depends on a transaction that is not posted yet.";
      throw new HttpError(409, "NOT_APPLICABLE", message);
    }
    if (row?.signed === signed) return;
    if (atRisk === "limited") throw rateLimited();
    if (row !== undefined && (await simulate(row.signed)) !== "invalid") {
      throw new HttpError(
        409,
        "FORCE_ALREADY_PENDING",
        "Another transaction with this nonce is already being forced. Wait for it to finish.",
      );
    }
    if (row !== undefined) await this.forget(row);
    await this.mutex.runExclusive(() => this.accept(subject, signed, atRisk, signal));
    // Also submit it normally, because an honest sequencer executes it at no cost.
    this.submit(signed, signal).catch(() => undefined);
  }

  /**
   * Submits a transaction to the sequencer, and retries during the wait so that a brief rejection costs no gas. No
   * response cancels or delays the forcing, because a censoring sequencer could give any response.
   */
  private async submit(signed: string, signal: AbortSignal): Promise<void> {
    const { sequencer, config, clock } = this.deps;
    for (let attempt = 0; attempt < SUBMISSIONS; attempt++) {
      if (attempt > 0) await clock.sleep((1_000 * config.forceAfterSeconds) / SUBMISSIONS, signal);
      if (signal.aborted) return;
      const result = (await sequencer.submit([getBytes(signed)]).catch(() => undefined))?.[0];
      if (result !== undefined && ("status" in result || result.error === "NONCE_USED")) return;
    }
  }

  /** Counts a run of a game's rules. Tables with the site's full wager share no limit with any other table. */
  private mayRunRules({ value, client }: AtRisk): boolean {
    const isSmall = percentFor(value, this.deps.config.stake) < 100;
    return this.seatRate.allows(client) && (!isSmall || this.smallTableRate.allows(""));
  }

  /**
   * Returns the value by which a transaction is rationed. A seat or balance that has cost more today than it protects
   * counts as worth nothing, so that one wager cannot use up the budget move by move.
   */
  private async valueOf({ value, client }: AtRisk): Promise<bigint> {
    return (await this.deps.budget.spent("forces", client)) > value ? 0n : value;
  }

  /**
   * Stores a transaction and charges its cost to the budget immediately, so that later requests cannot use up the
   * budget that it needs.
   */
  private async accept(subject: string, signed: string, atRisk: AtRisk, signal: AbortSignal): Promise<void> {
    const { db, budget, account, config, clock } = this.deps;
    const { client } = atRisk;
    // This is the price of a recent transaction of the same kind. `force` reads the exact price.
    const { cost } = await this.prices.get(parse(signed).transaction.kind, () => this.priceOf(signed, signal));
    const value = await this.valueOf(atRisk);
    await budget.demandFor("forces", cost, value);
    if ((await account.spare(signal, reservePercentFor(value, config.stake))) < cost) {
      throw new HttpError(
        503,
        "SPONSOR_BALANCE_LOW",
        "The sponsor's balance is too low. Force the transaction yourself with layer2:force.",
      );
    }
    const due = BigInt(clock.now() + 1_000 * config.forceAfterSeconds);
    const { numInsertedOrUpdatedRows } = await db
      .insertInto("sponsor_forces")
      .values({ subject, signed, client, day: budget.day, gwei: gweiOf(cost), due_at: due, queued: 0n })
      .onConflict((conflict) => conflict.doNothing())
      .executeTakeFirst();
    if (numInsertedOrUpdatedRows !== 0n) await budget.spend("forces", client, cost);
  }

  /** Deletes a stored transaction, and refunds its cost to the budget if it was never queued on layer 1. */
  private async forget({ subject, signed }: ForceRow): Promise<void> {
    const { db, budget } = this.deps;
    const deleting = db.deleteFrom("sponsor_forces").where((where) => where.and({ subject, signed }));
    const row = await deleting.returningAll().executeTakeFirst();
    if (row?.queued === 0n) await budget.refund("forces", row.client, row.gwei, row.day);
  }

  /** Forces the transactions that are due, and deletes those that are no longer valid. */
  async step(signal: AbortSignal): Promise<void> {
    const { db, clock } = this.deps;
    const due = db.selectFrom("sponsor_forces").selectAll().where("due_at", "<=", BigInt(clock.now()));
    const rows = await due.orderBy("due_at").limit(AT_ONCE).execute();
    await settleAll(rows.map((row) => this.force(row, signal)));
  }

  private async force(row: ForceRow, signal: AbortSignal): Promise<void> {
    const { db, runner, budget, account, config, rollup, clock, log } = this.deps;
    const { subject, signed } = row;
    const atRisk = await runner.between((node) => this.simulate(parse(signed), node, signal));
    if (atRisk === undefined) return;
    if (typeof atRisk === "string") return this.forget(row);
    // The row stays until the L1 queue entry is executed, so the sponsor pays for only one transaction per nonce.
    let isQueued = row.queued === 1n;
    const { price, cost } = await this.priceOf(signed, signal);
    const call = { to: rollup, data: ROLLUP.encodeFunctionData("force", [signed]), value: PRICE_MARGIN * price };
    const reservePercent = reservePercentFor(atRisk.value, config.stake);
    const send = () => account.send(`force ${keccak256(signed)}`, call, signal, reservePercent);
    // The transaction manager sends a mined call again only if a reorg has dropped it.
    if (isQueued) await send();
    else {
      // The L1 queue's price may have risen since the request.
      const rise = cost - row.gwei * GWEI;
      if (rise <= 0n || (await budget.covers("forces", rise, await this.valueOf(atRisk)))) {
        isQueued = succeeded(await send());
        if (isQueued && rise > 0n) await budget.spend("forces", EVERYBODY, rise);
      }
      log.warn(
        { subject },
        isQueued ? "transaction forced" : "failed to force transaction, check the sponsor's budget and balance",
      );
    }
    const next = { queued: BigInt(isQueued), due_at: BigInt(clock.now() + AGAIN_MS) };
    const updating = db.updateTable("sponsor_forces").set(next);
    await updating.where((where) => where.and({ subject, signed })).execute();
  }

  /**
   * Returns the price of the L1 queue entry (`price`), and that price plus the gas for submitting it (`cost`), both in
   * wei.
   */
  private async priceOf(signed: string, signal: AbortSignal) {
    const { account, rollup } = this.deps;
    const price = await account.view(ROLLUP, rollup, "forcePrice", [signed], signal);
    return { price, cost: price + (await account.costOf(FORCE_GAS, signal)) };
  }

  /**
   * Executes a transaction on a temporary copy of the follower's state, and returns what it protects if it succeeds.
   * @param admits Decides whether the game's rules may run. It is called only after the signature and the nonce have
   *   been checked, so nobody else can use up a seat's limit.
   */
  private async simulate(
    parsed: Parsed,
    node: Follower,
    signal: AbortSignal,
    admits = (_atRisk: AtRisk): boolean => true,
  ): Promise<AtRisk | "invalid" | "limited"> {
    const { transaction, signature } = parsed;
    const atRisk = atRiskIn(node, parsed);
    const { readers } = this.deps.runner;
    const { ledger } = node.replica;
    const { block, head } = node.at as RollupAt;
    if (head.frozen) return "invalid";
    const { digests } = await readers.domain(signal);
    const time = block.timestamp;
    const movesHalt = await this.halts.get("", () => readers.view.movesHalt(time, block, signal));
    const context = { time, queueTime: time, queueTo: ledger.queue, movesHalt, digests, crypto: readers.crypto };
    const view = new Draft(ledger);
    try {
      const steps = applyTransaction({ view, transaction, signature, clock: time, queue: ledger.queue, context });
      let step = steps.next();
      if (step.done !== true && !admits(atRisk)) return "limited";
      while (step.done !== true) step = steps.next(await readers.rules.ofFollower.execute(step.value));
      return step.value === RESULT.Applied ? atRisk : "invalid";
    } finally {
      // The leaves that this simulation read must not end up in the next batch's witness.
      ledger.discard();
    }
  }
}
