import type { AccountNonces } from "./accountNonces";
import { broadcast } from "../broadcast";
import { broadcastForm } from "../envelope";
import { estimateNoopGas } from "../fees/noopGas";
import type { OpenTransaction, SendingDeps } from "../openTransaction";
import { gapKey, isOpen, type TransactionAccount, type TransactionRow } from "../transactionStore";

/** Multiple of `stuckMs` after which a missing nonce is reported to the operator. */
const TIMEOUT_MULTIPLIER = 4;
/** Maximum number of consecutive missing nonces that are filled. */
const MAX_GAP = 16n;

/** Closes gaps in an account's nonces: no transaction is mined while a lower nonce is missing. */
export class NonceGaps {
  private gap: { readonly nonce: bigint; readonly since: number; isTold: boolean } | undefined;
  /**
   * For each transaction key, the time since which its nonce has been separated from the lower ones by more than
   * `MAX_GAP`.
   */
  private far = new Map<string, number>();

  constructor(
    private readonly account: TransactionAccount,
    private readonly nonces: AccountNonces,
    private readonly deps: SendingDeps,
    /** Starts or resumes sending an open transaction. */
    private readonly open: (row: TransactionRow) => void,
  ) {}

  /**
   * Closes nonce gaps, starting at the account's next nonce.
   * @param next The account's next nonce.
   * @param waiting The open transactions, in ascending nonce order.
   * @returns The transactions that are worth rebroadcasting or repricing, which are those without a gap wider than
   * `MAX_GAP` below them.
   */
  async close(
    next: bigint,
    waiting: readonly OpenTransaction[],
    signal: AbortSignal,
  ): Promise<readonly OpenTransaction[]> {
    const firstFar = waiting.findIndex(({ row }, at) => {
      const before = waiting[at - 1];
      return row.nonce - (before === undefined ? next : before.row.nonce + 1n) > MAX_GAP;
    });
    const near = firstFar < 0 ? waiting : waiting.slice(0, firstFar);
    const lowest = waiting[0]?.row.nonce;
    if (lowest === undefined || lowest <= next) this.gap = undefined;
    else await this.fill(next, near.length > 0, signal);
    await this.bringDown(next, waiting.slice(near.length));
    return near;
  }

  /** Broadcasts the stored transaction for a missing nonce, otherwise a no-op. */
  private async fill(nonce: bigint, isNarrow: boolean, signal: AbortSignal): Promise<void> {
    const { store, clock, limits, pool, observe } = this.deps;
    const now = clock.monotonic();
    if (this.gap?.nonce !== nonce) this.gap = { nonce, since: now, isTold: false };
    const age = now - this.gap.since;
    if (age < limits.rebroadcastMs) return;
    if (age >= TIMEOUT_MULTIPLIER * limits.stuckMs && !this.gap.isTold) {
      this.gap.isTold = true;
      const reason =
        `No transaction with nonce ${nonce} has been mined, which blocks all later transactions. ` +
        "Check whether the RPC endpoints are behind, and whether this database belongs to this chain.";
      observe({ kind: "gap_stays", alert: true, nonce, reason });
    }
    // A transaction from another source may be pending at this nonce. Wait for `stuckMs` before outbidding it.
    if (age < limits.stuckMs && (await this.nonces.afterPools(signal)) > nonce) return;
    const rows = (await store.findByNonce(this.account, nonce)).filter((row) => row.nonce === nonce);
    const stored = rows.flatMap((row) =>
      row.attempts
        .filter((attempt) => attempt.nonce === nonce && (attempt.maxFeePerBlobGas === undefined || isOpen(row)))
        // The caller of an abandoned call was told so, and an open call must be simulated before it is sent.
        .filter(({ kind }) => kind === "noop" || row.status === "mined")
        .map((attempt) => broadcastForm(row, attempt)),
    );
    for (const raw of stored) await broadcast(pool, raw, signal);
    if (stored.length > 0 && (await this.nonces.afterPools(signal)) > nonce) return;
    const left = rows.find(isOpen);
    if (left !== undefined) return this.open(left);
    if (isNarrow) await this.fillWithNoop(nonce, signal);
  }

  private async fillWithNoop(nonce: bigint, signal: AbortSignal): Promise<void> {
    const { store, clock, pool, observe } = this.deps;
    const { account } = this;
    const gasLimit = await estimateNoopGas(pool, account.sender, 0n, signal);
    const call = { key: gapKey(nonce), to: account.sender, data: "0x", gasLimit, createdAt: clock.now() };
    let row = await store.reserveAt({ ...account, ...call }, nonce);
    // The gap was closed before, and a reorg reopened it.
    if (row?.status === "mined") row = await store.reopen(row);
    if (row?.status === "abandoned") row = await store.reassign(row, row.nonce, nonce);
    if (row === undefined || !isOpen(row)) return;
    observe({ kind: "gap_filled", nonce });
    this.open(row);
  }

  /**
   * Moves transactions whose nonces are far above all others down to the missing nonces. An incorrect RPC response
   * caused those nonces, and the transactions would otherwise wait forever. This is skipped if the store shows that the
   * next nonce has been used, which means that the endpoints are lagging.
   */
  private async bringDown(next: bigint, far: readonly OpenTransaction[]): Promise<void> {
    const { store, clock, limits, observe } = this.deps;
    const now = clock.monotonic();
    this.far = new Map(far.map(({ row: { key } }) => [key, this.far.get(key) ?? now]));
    const due = far.filter(({ row: { key } }) => now - (this.far.get(key) ?? now) >= limits.stuckMs);
    if (due.length === 0) return;
    const known = (await store.findByNonce(this.account, next)).filter((row) => row.nonce === next);
    if (known.some(({ status, attempts }) => status === "mined" || attempts.some(({ kind }) => kind === "noop"))) {
      return;
    }
    for (const transaction of due) {
      const { key, nonce: from } = transaction.row;
      const row = await store.reassign(transaction.row, from, next);
      if (row.nonce === from) continue;
      observe({ kind: "moved", key, nonce: row.nonce, from });
      await transaction.restart(row);
    }
  }
}
