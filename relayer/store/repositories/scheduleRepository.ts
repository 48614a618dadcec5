import type { Kysely } from "kysely";
import type { Schema } from "../schema";

/** A call that was scheduled in an `AccessManager`. */
export interface ScheduledCall {
  /** The operation ID, which is the hash of the caller, the target and the calldata. */
  readonly id: string;
  /** Counts how often this operation has been scheduled, so it tells a repeated call from the earlier one. */
  readonly nonce: number;
  /** The number of the block in which the call was scheduled, or 0 if the reported number was implausible. */
  readonly block: number;
  readonly caller: string;
  readonly target: string;
  /** True if the call admits a validator by recovery, or lets an account do so with less notice. */
  readonly isAdmission: boolean;
  /**
   * The calldata if the call may restore a remote gateway's signer set, and otherwise false. It is absent from calls
   * that version 3.0.0 stored, until their logs have been read again.
   */
  readonly restoration?: string | false;
}

/** How far the logs of an `AccessManager` have been searched, and what was found. */
export interface Schedule {
  /** The newest block that was searched. */
  readonly searchedTo: bigint;
  /** The older blocks that remain to be searched, if any. */
  readonly gap: { readonly from: bigint; readonly to: bigint } | undefined;
  /** The calls that are not known to have been executed, cancelled or expired. */
  readonly calls: readonly ScheduledCall[];
}

interface ChainManager {
  readonly chainId: bigint;
  readonly manager: string;
}

/**
 * Stores the scheduled calls of each `AccessManager`. A schedule is one row, so it stays consistent if several processes
 * replace it concurrently.
 */
export class ScheduleRepository {
  constructor(private readonly db: Kysely<Schema>) {}

  async load({ chainId, manager }: ChainManager): Promise<Schedule | undefined> {
    const row = await this.db
      .selectFrom("schedules")
      .selectAll()
      .where("chain_id", "=", chainId)
      .where("manager", "=", manager.toLowerCase())
      .executeTakeFirst();
    if (row === undefined) return undefined;
    const gap = row.gap_from === null || row.gap_to === null ? undefined : { from: row.gap_from, to: row.gap_to };
    return { searchedTo: row.searched_to, gap, calls: JSON.parse(row.calls) as ScheduledCall[] };
  }

  async save({ chainId, manager }: ChainManager, { searchedTo, gap, calls }: Schedule): Promise<void> {
    const values = {
      searched_to: searchedTo,
      gap_from: gap?.from ?? null,
      gap_to: gap?.to ?? null,
      calls: JSON.stringify(calls),
    };
    await this.db
      .insertInto("schedules")
      .values({ chain_id: chainId, manager: manager.toLowerCase(), ...values })
      .onConflict((conflict) => conflict.columns(["chain_id", "manager"]).doUpdateSet(values))
      .execute();
  }
}
