import { getBytes, keccak256 } from "ethers";
import { ROLLUP } from "../../protocol/abi/rollup";
import { PRICE_MARGIN } from "../../protocol/layer2/l1QueueFee";
import { readSigned, type SignedTransaction } from "../../protocol/layer2/transactions/transactions";
import { RESULT } from "../../protocol/layer2/transition/result";
import { applyTransaction } from "../../protocol/layer2/transition/transition";
import { WireReader } from "../../protocol/layer2/wireFormat";
import type { RollupAt } from "../../relayer/layer2/contract/rollupView";
import type { Follower } from "../../relayer/layer2/follower/follower";
import { Draft } from "../../relayer/layer2/sequencer/execution/draft";
import { HttpError } from "../../runtime/http/httpError";
import { Mutex } from "../../sdk/mutex";
import { EVERYBODY } from "./budget";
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
 * Parses exactly one signed move or withdrawal. `subject` identifies the seat or the balance that it acts on. Throws
 * BAD_REQUEST for any other input.
 */
function parse(signed: string): SignedTransaction & { readonly subject: string } {
  const reader = new WireReader(getBytes(signed));
  const read = readSigned(reader);
  if (read !== undefined && reader.left === 0) {
    const { transaction } = read;
    if (transaction.kind === "Withdraw") return { ...read, subject: `balance ${transaction.from}` };
    if (transaction.kind === "SessionMove")
      return { ...read, subject: `seat ${transaction.player} of ${transaction.session}` };
  }
  throw new HttpError(400, "BAD_REQUEST", "signed: expected one signed move or withdrawal");
}

/**
 * Forces the inclusion of players' signed moves and withdrawals through the L1 queue if the sequencer does not execute
 * them.
 */
export class Forces {
  private readonly mutex = new Mutex();

  constructor(private readonly deps: SponsorDeps) {}

  /**
   * Accepts a transaction that is valid in the latest posted state. The sponsor forces it unless a batch includes it
   * within `forceAfterSeconds`.
   *
   * Throws BAD_REQUEST, NOT_APPLICABLE, FORCE_ALREADY_PENDING, SPONSOR_BALANCE_LOW, or the errors of `Budget.demand`.
   */
  async request(signed: string, client: string, signal: AbortSignal): Promise<void> {
    const { db, sequencer } = this.deps;
    const applies = (text: string) =>
      readForRequest(this.deps, (node, limited) => this.applies(parse(text), node, limited), signal);
    const { subject } = parse(signed);
    const row = await db.selectFrom("sponsor_forces").selectAll().where("subject", "=", subject).executeTakeFirst();
    if (!(await applies(signed))) {
      const message =
        "The transaction is not valid in the latest posted state. " +
        "It was already executed, or it depends on a transaction that is not posted yet.";
      throw new HttpError(409, "NOT_APPLICABLE", message);
    }
    if (row?.signed === signed) return;
    if (row !== undefined && (await applies(row.signed))) {
      throw new HttpError(
        409,
        "FORCE_ALREADY_PENDING",
        "Another transaction with this nonce is already being forced. Wait for it to finish.",
      );
    }
    if (row !== undefined) await this.forget(row);
    await this.mutex.runExclusive(() => this.accept(subject, signed, client, signal));
    // Also submit it normally, because an honest sequencer executes it at no cost.
    sequencer.submit([getBytes(signed)]).catch(() => undefined);
  }

  /**
   * Stores a transaction and charges its cost to the budget immediately, so that later requests cannot use up the
   * budget that it needs.
   */
  private async accept(subject: string, signed: string, client: string, signal: AbortSignal): Promise<void> {
    const { db, budget, account, config, clock } = this.deps;
    const { cost } = await this.priceOf(signed, signal);
    await budget.demand("forces", client, cost);
    if ((await account.spare(signal)) < cost) {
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
    const { db, runner, budget, account, rollup, clock, log } = this.deps;
    const { subject, signed } = row;
    const applies = await runner.between((node) => this.applies(parse(signed), node, signal));
    if (applies === undefined) return;
    if (!applies) return this.forget(row);
    // The row stays until the L1 queue entry is executed, so the sponsor pays for only one transaction per nonce.
    let isQueued = row.queued === 1n;
    const { price, cost } = await this.priceOf(signed, signal);
    const call = { to: rollup, data: ROLLUP.encodeFunctionData("force", [signed]), value: PRICE_MARGIN * price };
    const send = () => account.send(`force ${keccak256(signed)}`, call, signal);
    // The transaction manager sends a mined call again only if a reorg has dropped it.
    if (isQueued) await send();
    else {
      // The L1 queue's price may have risen since the request. The client is not charged for that.
      const rise = cost - row.gwei * GWEI;
      if (rise <= 0n || (await budget.covers("forces", EVERYBODY, rise))) {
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

  /** Returns true if a transaction succeeds when executed on a temporary copy of the follower's state. */
  private async applies({ transaction, signature }: SignedTransaction, node: Follower, signal: AbortSignal) {
    const { readers } = this.deps.runner;
    const { ledger } = node.replica;
    const { block, head } = node.at as RollupAt;
    if (head.frozen) return false;
    const [{ digests }, time] = [await readers.domain(signal), block.timestamp];
    const movesHalt = await readers.view.movesHalt(time, block, signal);
    const context = { time, queueTime: time, queueTo: ledger.queue, movesHalt, digests, crypto: readers.crypto };
    const view = new Draft(ledger);
    try {
      const steps = applyTransaction({ view, transaction, signature, clock: time, queue: ledger.queue, context });
      let step = steps.next();
      while (step.done !== true) step = steps.next(await readers.rules.ofFollower.execute(step.value));
      return step.value === RESULT.Applied;
    } finally {
      // The leaves that this simulation read must not end up in the next batch's witness.
      ledger.discard();
    }
  }
}
