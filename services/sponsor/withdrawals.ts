import { ZeroAddress, getBytes, hexlify, keccak256 } from "ethers";
import { ROLLUP_VAULT, type RollupVaultAbi } from "../../protocol/abi/rollupVault";
import type { Returned } from "../../protocol/contractAbi";
import { exitFee } from "../../protocol/api/siteNetwork";
import { decodeLeaf, encodeLeaf, type LeafOf } from "../../protocol/layer2/ledger/leaves";
import { abiBatch } from "../../relayer/layer2/contract/rollupCalls";
import type { RollupAt } from "../../relayer/layer2/contract/rollupView";
import { isFinalBeforeFreeze } from "../../relayer/layer2/contract/servedAt";
import type { Follower } from "../../relayer/layer2/follower/follower";
import { callerNamed } from "../../runtime/chain/endpoints/visitorRpc";
import { ReadCache } from "../../runtime/chain/readCache";
import { notFound } from "../../runtime/http/httpError";
import type { VerifiedBlock } from "../../runtime/ports";
import { ASSET } from "../../sdk/layer2/rollupClient";
import { Mutex } from "../../sdk/mutex";
import { EVERYBODY, percentFor, reservePercentFor } from "./budget";
import { UNAFFORDABLE, succeeded } from "./sponsorAccount";
import { readForRequest, settleAll, type SponsorDeps } from "./sponsorDeps";
import { GWEI, gweiOf } from "./sponsorTables";

/**
 * Gas used to claim a withdrawal (`CLAIM_GAS`), and to fill a fast withdrawal and later claim it (`FILL_GAS`). Both are
 * rounded up.
 */
const CLAIM_GAS = 170_000n;
const FILL_GAS = 300_000n;
/** Maximum number of leaves that one step scans for withdrawals. */
const SEARCHED = 20_000;
/**
 * Maximum number of claims, and of fills, in one step. A node's mempool holds only a limited number of transactions per
 * account.
 */
const AT_ONCE = 8;
/** A fill is not sent this close to its deadline, because it might be mined too late. */
const FILL_MARGIN_SECONDS = 600n;
/** Time for which requests about one withdrawal share a chain read. */
const FILL_CACHE_MS = 10_000;

type Exit = LeafOf<"Exit">;

interface Row {
  readonly leaf: bigint;
  readonly bytes: string;
  readonly state: "offered" | "expired" | "claim";
}

const exitAt = ({ replica }: Follower, index: number): Exit | undefined => {
  const leaf = replica.ledger.committedLeaf(index);
  return leaf?.kind === "Exit" && leaf.asset === ASSET.BNB ? leaf : undefined;
};

const fillKey = ({ bytes }: Row): string => `fill ${keccak256(bytes)}`;

const rowOf = (index: number, exit: Exit, state: Row["state"]) => ({
  leaf: BigInt(index),
  bytes: hexlify(encodeLeaf(exit)),
  state,
  gwei: gweiOf(exit.amount),
});

/**
 * Pays out BNB withdrawals from layer 2. The sponsor fills a withdrawal early from its own balance (a fast withdrawal)
 * if it offers the site's fee, and claims withdrawals from the vault once they are final.
 */
export class Withdrawals {
  private readonly mutex = new Mutex();
  private judged: { readonly headHash: string; readonly isSafe: boolean } | undefined;
  private readonly fills: ReadCache<Returned<RollupVaultAbi, "fillOf">>;

  constructor(private readonly deps: SponsorDeps) {
    this.fills = new ReadCache(FILL_CACHE_MS, deps.clock);
  }

  /** Returns the largest fast withdrawal, in wei, that the sponsor would fill now. */
  async max(signal: AbortSignal): Promise<bigint> {
    const { account, budget, config } = this.deps;
    // Anyone can make a fill revert by front-running it, and a reverted fill earns no fee.
    if ((await budget.left("reverts")) < 0n) return 0n;
    if (!(await readForRequest(this.deps, (node, limited) => this.outlastsFreeze(node, limited), signal))) return 0n;
    const spare = await account.spare(signal);
    return spare < 0n ? 0n : spare < config.maxFastWithdrawal ? spare : config.maxFastWithdrawal;
  }

  /**
   * Registers a withdrawal that the sponsor will claim on behalf of its receiver. The budget for the gas depends on the
   * amount. Throws UNKNOWN_EXIT, BUDGET_SPENT or RATE_LIMITED.
   */
  async request(index: number, signal: AbortSignal): Promise<void> {
    const { db, budget, account, config } = this.deps;
    const { exit, isFinal } = await readForRequest(
      this.deps,
      (node) => ({
        exit: exitAt(node, index),
        isFinal: index < node.replica.final.batch.state.nextLeaf,
      }),
      signal,
    );
    if (exit === undefined) {
      throw notFound("UNKNOWN_EXIT", `No posted batch contains a BNB withdrawal at leaf ${index}.`);
    }
    if (this.hasFee(exit) && !isFinal) return;
    if (await db.selectFrom("sponsor_exits").select("leaf").where("leaf", "=", BigInt(index)).executeTakeFirst()) {
      return;
    }
    const row = rowOf(index, exit, "claim");
    const cost = await account.costOf(CLAIM_GAS, signal);
    await budget.demandFor("exits", cost, exit.amount);
    // Each class of amounts has its own share of the reads, so that tiny withdrawals cannot use up those of large ones.
    const caller = callerNamed(`claims ${percentFor(exit.amount, config.stake)}`);
    const chain = account.forVisitor({ ...caller, isEssential: true });
    // This result is not verified, but `claim` reads it again before the sponsor pays anything.
    const [payer, isClaimed] = await this.fills.get(row.bytes, () =>
      chain.view(ROLLUP_VAULT, config.vault, "fillOf", [keccak256(row.bytes)], signal),
    );
    if (isClaimed || payer !== ZeroAddress) return;
    // Without the mutex, concurrent requests would all pass the same budget check.
    await this.mutex.runExclusive(async () => {
      await budget.demandFor("exits", cost, exit.amount);
      if (await this.keep([row])) await budget.spend("exits", EVERYBODY, cost);
    });
  }

  /** Finds new withdrawals, fills those that the sponsor can afford, and claims those that are final. */
  async step(signal: AbortSignal): Promise<void> {
    const { db, runner } = this.deps;
    await this.search();
    const seen = await runner.between(({ replica, at }) => at && { ...at, final: replica.final.batch.state.nextLeaf });
    if (seen === undefined) return;
    const rows = db.selectFrom("sponsor_exits").selectAll().limit(AT_ONCE);
    const final = await rows.where("leaf", "<", BigInt(seen.final)).orderBy("leaf").execute();
    // Largest first. Their fees cover the gas, so they should never wait behind those that need the budget.
    const offered = rows.where("leaf", ">=", BigInt(seen.final)).where("state", "=", "offered").orderBy("gwei", "desc");
    const max = (await offered.executeTakeFirst()) === undefined ? 0n : await this.max(signal);
    await settleAll([
      ...final.map((row) => this.claim(row, seen.block, signal)),
      this.fillAll(await offered.where("gwei", "<=", max / GWEI).execute(), seen.block, signal),
    ]);
  }

  /**
   * Returns true if every batch that the follower has executed will become final before anyone can freeze the rollup.
   *
   * A freeze drops the batches that are not final. Their players can then recover through the escape hatch the funds
   * that they withdrew in those batches, so the sponsor would lose what it paid for their fast withdrawals.
   */
  private async outlastsFreeze(node: Follower, signal: AbortSignal): Promise<boolean> {
    const { block, head, headHash } = node.at as RollupAt;
    if (head.frozen || !node.isCurrent) return false;
    if (this.judged?.headHash !== headHash) {
      const { readers } = this.deps.runner;
      const { view } = readers;
      const { openSeconds } = await readers.domain(signal);
      const isSafe = await isFinalBeforeFreeze(head, openSeconds, {
        l1QueueEntryOf: (number) => view.entry(number, block, signal),
        delayOf: (number) => view.delay(number, block, signal),
      });
      this.judged = { headHash, isSafe };
    }
    return this.judged.isSafe;
  }

  private hasFee({ amount, fee }: Exit): boolean {
    const min = exitFee(amount, this.deps.config.exitFee);
    return min !== 0n && fee >= min;
  }

  /** Inserts the rows that do not exist yet, and returns true if it inserted any. */
  private async keep(rows: readonly ReturnType<typeof rowOf>[]): Promise<boolean> {
    const inserting = this.deps.db.insertInto("sponsor_exits").values(rows);
    const { numInsertedOrUpdatedRows } = await inserting.onConflict((each) => each.doNothing()).executeTakeFirst();
    return numInsertedOrUpdatedRows !== 0n;
  }

  /**
   * Scans the follower's new leaves, and stores the withdrawals that offer the site's fee. A withdrawal's leaf is
   * appended and never changes, so each leaf is scanned once.
   */
  private async search(): Promise<void> {
    const { db, runner } = this.deps;
    const from = Number((await db.selectFrom("sponsor_cursor").select("leaf").executeTakeFirst())?.leaf ?? 1n);
    const found = await runner.between((node) => {
      const rows: ReturnType<typeof rowOf>[] = [];
      const end = Math.min(node.replica.ledger.nextLeaf, from + SEARCHED);
      let next = from;
      for (; next < end && rows.length < 100; next++) {
        const exit = exitAt(node, next);
        if (exit !== undefined && this.hasFee(exit)) rows.push(rowOf(next, exit, "offered"));
      }
      return { rows, next };
    });
    if (found === undefined || found.next === from) return;
    if (found.rows.length > 0) await this.keep(found.rows);
    const leaf = BigInt(found.next);
    const cursor = db.insertInto("sponsor_cursor").values({ id: 0n, leaf });
    await cursor.onConflict((conflict) => conflict.column("id").doUpdateSet({ leaf })).execute();
  }

  private async fillAll(rows: readonly Row[], block: VerifiedBlock, signal: AbortSignal): Promise<void> {
    if (rows.length === 0) return;
    const { account, budget, runner } = this.deps;
    const gas = await account.costOf(FILL_GAS, signal);
    const fills: (() => Promise<void>)[] = [];
    let losses = 0n;
    for (const row of rows) {
      // Verify against our follower. The database is not trusted, and another process that is ahead may have added the
      // row.
      const exit = await runner.between((node) => exitAt(node, Number(row.leaf)));
      if (exit === undefined || hexlify(encodeLeaf(exit)) !== row.bytes) continue;
      if (exit.fillDeadline < block.timestamp + FILL_MARGIN_SECONDS) {
        await this.mark(row, "expired");
        continue;
      }
      const loss = gas - exit.fee;
      if (loss > 0n && !(await budget.covers("exits", losses + loss, exit.amount))) continue;
      if (loss > 0n) losses += loss;
      fills.push(() => this.fill(row, loss, signal));
    }
    await settleAll(fills.map((fill) => fill()));
  }

  /**
   * Fills a fast withdrawal from the sponsor's balance.
   * @param loss Wei by which the gas cost exceeds the fee.
   */
  private async fill(row: Row, loss: bigint, signal: AbortSignal): Promise<void> {
    const { account, budget, config, log } = this.deps;
    const { amount, fee } = decodeLeaf(getBytes(row.bytes)) as Exit;
    const data = ROLLUP_VAULT.encodeFunctionData("fillExit", [row.bytes]);
    const call = { to: config.vault, data, value: amount - fee };
    const sent = await account.send(fillKey(row), call, signal);
    if (sent === UNAFFORDABLE) return;
    // The fill reverts if someone else filled first. `claim` detects that later.
    await this.mark(row, "claim");
    if (typeof sent === "string" || sent.known) return;
    const details = { leaf: row.leaf, amount, fee, ...sent.outcome };
    if (succeeded(sent)) {
      log.info(details, "fast withdrawal filled");
      if (loss > 0n) await budget.spend("exits", EVERYBODY, loss);
    } else {
      log.warn(details, "fast withdrawal reverted");
      await budget.spend("reverts", EVERYBODY, await account.costOf(sent.outcome.gasUsed, signal));
    }
  }

  /**
   * Claims a final withdrawal. Its row is deleted once a finalized block shows that it was paid, or that someone else
   * filled it.
   */
  private async claim(row: Row, block: VerifiedBlock, signal: AbortSignal): Promise<void> {
    const { db, account, budget, config, runner, log } = this.deps;
    const forget = async () => void (await db.deleteFrom("sponsor_exits").where("leaf", "=", row.leaf).execute());
    const { payer, isClaimed } = await this.fillOf(row.bytes, block, signal);
    const proof = await runner.between(({ replica }) => replica.prove(Number(row.leaf), "final") ?? null);
    if (proof === undefined) return;
    const isOthers = payer !== ZeroAddress && !(await account.isOwnPayer(payer, fillKey(row)));
    if (isOthers) log.info({ leaf: row.leaf, payer }, "withdrawal filled by another account");
    if (isClaimed || isOthers || proof === null || hexlify(proof.leaf) !== row.bytes) return forget();
    const { amount } = decodeLeaf(getBytes(row.bytes)) as Exit;
    if (row.state !== "claim" && payer === ZeroAddress) {
      // It was not filled, so no fee pays for the gas. If the budget is spent, its owner can still request a claim.
      const cost = await account.costOf(CLAIM_GAS, signal);
      if (!(await budget.covers("exits", cost, amount))) return forget();
      await budget.spend("exits", EVERYBODY, cost);
      await this.mark(row, "claim");
    }
    const data = ROLLUP_VAULT.encodeFunctionData("claimExit", [abiBatch(proof.batch), proof]);
    // The claim of a filled withdrawal repays the sponsor.
    const reservePercent = payer === ZeroAddress ? reservePercentFor(amount, config.stake) : 100;
    const sent = await account.send(
      `claim ${keccak256(row.bytes)}`,
      { to: config.vault, data },
      signal,
      reservePercent,
    );
    if (typeof sent !== "string" && !sent.known) log.info({ leaf: row.leaf, ...sent.outcome }, "withdrawal claimed");
  }

  private async fillOf(bytes: string, block: VerifiedBlock, signal: AbortSignal) {
    const asked = ROLLUP_VAULT.encodeFunctionData("fillOf", [keccak256(bytes)]);
    const response = await this.deps.reader.callAt(this.deps.config.vault, asked, block, signal);
    const [payer, isClaimed] = ROLLUP_VAULT.decodeFunctionResult("fillOf", response);
    return { payer: payer as string, isClaimed: isClaimed as boolean };
  }

  private async mark({ leaf }: Row, state: Row["state"]): Promise<void> {
    await this.deps.db.updateTable("sponsor_exits").set({ state }).where("leaf", "=", leaf).execute();
  }
}
