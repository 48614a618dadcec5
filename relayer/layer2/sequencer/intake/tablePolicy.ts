import type { SessionLeaf } from "../../../../protocol/layer2/ledger/leaves";
import type { Leaves } from "../../../../protocol/layer2/transactions/leafContext";
import type { Transaction } from "../../../../protocol/layer2/transactions/transactions";
import { MIN_MOVE_SECONDS } from "../../../../protocol/layer2/transition/seats";
import { PROTECTED_MOVE_SECONDS } from "../../../../protocol/layer2/transition/turns";
import {
  MAX_WAIT_SECONDS,
  type Applicant,
  type Reservation,
  type Reservations,
  type TableSettings,
} from "../quotas/reservations";
import { rejected, type RejectedTransaction } from "../rejections";

/** The wagers that a sequencer accepts. */
interface WagerPolicy {
  /** Maximum wager by asset at a fast table, which allows less than `PROTECTED_MOVE_SECONDS` per move. */
  readonly fastStakes: ReadonlyMap<number, bigint>;
  /** False if only free tables are accepted. */
  readonly wagers?: boolean | undefined;
}

/** Returns the settings of the table that a transaction opens or refers to, or undefined if there is none. */
export function tableOf(
  leaves: Leaves,
  transaction: Transaction,
): (TableSettings & Pick<SessionLeaf, "stake" | "startBy">) | undefined {
  if (transaction.kind === "SessionOpen") return transaction;
  const session = "session" in transaction ? leaves.leaf(transaction.session) : undefined;
  return session?.kind === "Session" ? session : undefined;
}

/**
 * Checks a transaction that opens or joins a table against the sequencer's own policy, which applies in addition to the
 * L2 protocol rules.
 * @returns The rejection reason, the reservation to book if the transaction succeeds, or undefined if no reservation is
 * needed.
 */
export function admitSeat(
  state: Leaves & { readonly clock: bigint; readonly reservations: Reservations },
  transaction: Transaction,
  applicant: Applicant,
  { fastStakes, wagers = true }: WagerPolicy,
): RejectedTransaction | Reservation | undefined {
  if (transaction.kind !== "SessionOpen" && transaction.kind !== "SessionJoin") return undefined;
  const table = tableOf(state, transaction);
  const game = table && state.leaf(table.game);
  // Execution rejects these cases anyway.
  if (table === undefined || game?.kind !== "Game" || table.moveSeconds < MIN_MOVE_SECONDS) return undefined;
  if (!wagers && table.stake > 0n) return rejected("WAGERS_DISABLED");
  if (table.moveSeconds < PROTECTED_MOVE_SECONDS && table.stake > (fastStakes.get(game.asset) ?? 0n)) {
    return rejected("STAKE_TOO_HIGH");
  }
  if (table.startBy > state.clock + MAX_WAIT_SECONDS) {
    return {
      code: "WRONG_TERMS",
      message: "This sequencer lets a table wait for at most one day. Set an earlier startBy.",
    };
  }
  if (transaction.kind === "SessionJoin" && state.reservations.has(transaction.session)) return undefined;
  return state.reservations.offer(table, applicant) ?? rejected("TABLES_FULL");
}
