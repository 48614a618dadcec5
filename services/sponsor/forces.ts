import { getBytes, keccak256 } from "ethers";
import { ROLLUP } from "../../protocol/abi/rollup";
import { PRICE_MARGIN } from "../../protocol/layer2/entryPrice";
import { readSigned, type SignedTransaction } from "../../protocol/layer2/transactions/transactions";
import { RESULT } from "../../protocol/layer2/transition/result";
import { applyTransaction } from "../../protocol/layer2/transition/transition";
import { WireReader } from "../../protocol/layer2/wireFormat";
import type { RollupAt } from "../../relayer/layer2/contract/rollupView";
import type { Follower } from "../../relayer/layer2/follower/follower";
import { Draft } from "../../relayer/layer2/sequencer/execution/draft";
import { HttpError } from "../../runtime/http/httpError";
import { succeeded } from "./sponsorAccount";
import { readForRequest, settleAll, type SponsorDeps } from "./sponsorDeps";

/** Gas of `Rollup.force`, rounded up. */
const FORCE_GAS = 120_000n;
/** Transactions that one step judges. */
const AT_ONCE = 8;
/** Time after which a queued or unaffordable transaction is judged again. */
const AGAIN_MS = 60_000;

interface Row {
  readonly subject: string;
  readonly signed: string;
  readonly client: string;
  readonly queued: bigint;
}

/** Parses exactly one signed move or withdrawal, and names its seat or balance. Throws BAD_REQUEST. */
function parse(signed: string): SignedTransaction & { readonly subject: string } {
  const reader = new WireReader(getBytes(signed));
  const read = readSigned(reader);
  if (read !== undefined && reader.left === 0) {
    const { transaction } = read;
    if (transaction.kind === "Withdraw") return { ...read, subject: `balance ${transaction.from}` };
    if (transaction.kind === "SessionMove")
      return { ...read, subject: `seat ${transaction.player} of ${transaction.session}` };
  }
  throw new HttpError(400, "BAD_REQUEST", "signed: give one signed move or withdrawal");
}

/** Queues players' signed moves and withdrawals on layer 1, if the sequencer does not execute them. */
export class Forces {
  constructor(private readonly deps: SponsorDeps) {}

  /**
   * Accepts a transaction that applies to the latest posted state. It is forced unless a batch has it within
   * `forceAfterSeconds`. Throws BAD_REQUEST, NOT_APPLICABLE, SPONSOR_EMPTY, and as `Budget`.
   */
  async request(signed: string, client: string, signal: AbortSignal): Promise<void> {
    const { db, budget, account, sequencer, config, clock } = this.deps;
    const parsed = parse(signed);
    if (!(await readForRequest(this.deps, (node, limited) => this.applies(parsed, node, limited), signal))) {
      const message = "the latest posted state does not allow it: it was executed, or follows one that is not posted";
      throw new HttpError(409, "NOT_APPLICABLE", message);
    }
    const { subject } = parsed;
    if (await db.selectFrom("sponsor_forces").select("subject").where("subject", "=", subject).executeTakeFirst())
      return;
    const { cost } = await this.priceOf(signed, signal);
    await budget.require("forces", client, cost);
    if ((await account.spare(signal)) < cost) {
      throw new HttpError(503, "SPONSOR_EMPTY", "the sponsor has no coins: force it yourself (layer2:force)");
    }
    const due = BigInt(clock.now() + 1_000 * config.forceAfterSeconds);
    const row = { subject, signed, client, due_at: due, queued: 0n };
    await db
      .insertInto("sponsor_forces")
      .values(row)
      .onConflict((conflict) => conflict.doNothing())
      .execute();
    // An honest sequencer executes it for nothing, so a stranger cannot choose that it is forced.
    sequencer.submit([getBytes(signed)]).catch(() => undefined);
  }

  /** Forces the transactions that are due, and forgets those that apply no more. */
  async step(signal: AbortSignal): Promise<void> {
    const { db, clock } = this.deps;
    const due = db.selectFrom("sponsor_forces").selectAll().where("due_at", "<=", BigInt(clock.now()));
    const rows = await due.orderBy("due_at").limit(AT_ONCE).execute();
    await settleAll(rows.map((row) => this.force(row, signal)));
  }

  private async force({ subject, signed, client, queued }: Row, signal: AbortSignal): Promise<void> {
    const { db, runner, budget, account, rollup, clock, log } = this.deps;
    const applies = await runner.between((node) => this.applies(parse(signed), node, signal));
    if (applies === undefined) return;
    if (!applies) return void (await db.deleteFrom("sponsor_forces").where("subject", "=", subject).execute());
    // The row stays until the entry is executed, so that no other transaction for its nonce is paid for.
    let isQueued = queued === 1n;
    if (!isQueued) {
      const { price, cost } = await this.priceOf(signed, signal);
      if ((await budget.covers("forces", client, cost)) && (await account.spare(signal)) >= cost) {
        const call = { to: rollup, data: ROLLUP.encodeFunctionData("force", [signed]), value: PRICE_MARGIN * price };
        const sent = await account.send(`force ${keccak256(signed)}`, call, signal);
        if (typeof sent !== "string" && !sent.known) await budget.spend("forces", client, cost);
        isQueued = succeeded(sent);
      }
      log.warn({ subject }, isQueued ? "transaction forced" : "transaction not forced: check budget and balance");
    }
    const next = { queued: BigInt(isQueued), due_at: BigInt(clock.now() + AGAIN_MS) };
    await db.updateTable("sponsor_forces").set(next).where("subject", "=", subject).execute();
  }

  /** Wei of the entry, and of the entry with its gas. */
  private async priceOf(signed: string, signal: AbortSignal) {
    const { account, rollup } = this.deps;
    const price = await account.view<bigint>(ROLLUP, rollup, "forcePrice", [signed], signal);
    return { price, cost: price + (await account.costOf(FORCE_GAS, signal)) };
  }

  /** Executes a transaction on a draft of the follower's state. */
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
      while (step.done !== true) step = steps.next(await readers.rules.ofFollower.answer(step.value));
      return step.value === RESULT.Applied;
    } finally {
      // The leaves that it read do not belong to the next batch's witness.
      ledger.discard();
    }
  }
}
