import { LOCK_BYTES } from "../../../../protocol/game/live";
import { bytesToHex } from "../../../../protocol/hex";
import { WAITING, type SessionLeaf } from "../../../../protocol/layer2/ledger/leaves";
import type { Leaves } from "../../../../protocol/layer2/transactions/leafContext";
import type { Transaction } from "../../../../protocol/layer2/transactions/transactions";
import { MIN_MOVE_SECONDS } from "../../../../protocol/layer2/transition/seats";
import { PROTECTED_MOVE_SECONDS } from "../../../../protocol/layer2/transition/turns";
import { SdkError } from "../../../../sdk/errors";
import type { RulesSource } from "../../../../sdk/rules/rulesExecutor";
import {
  MAX_WAIT_SECONDS,
  type Applicant,
  type Reservation,
  type Reservations,
  type TableSettings,
} from "../quotas/reservations";
import { rejected, type RejectedTransaction } from "../rejections";

/** The gas limit of a call to `isLive`, which returns a constant. No quota pays for the call, so the limit is low. */
const IS_LIVE_GAS = 2_000;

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
 * Rejects a transaction that opens or joins a real-time table with turns of an hour or more. Such a table would escape
 * the limit on wagers at fast tables, although the maker of its lock decides who wins. Only the rules of a table that
 * has such turns and a setup of a lock's length are called.
 */
export async function checkLiveTable(
  leaves: Leaves,
  transaction: Transaction,
  source: RulesSource,
): Promise<RejectedTransaction | undefined> {
  const table = unstartedTableOf(leaves, transaction);
  if (table?.setup.length !== LOCK_BYTES || table.moveSeconds < PROTECTED_MOVE_SECONDS) return undefined;
  const game = leaves.leaf(table.game);
  if (game?.kind !== "Game") return undefined;
  const rules = await source.rulesAt(bytesToHex(game.rules), IS_LIVE_GAS).catch(ignoreUnusableCode);
  if ((await rules?.isLive()) !== true) return undefined;
  return {
    code: "WRONG_TERMS",
    message: "A real-time table must allow less than an hour per move. Find a match through the site's lobby.",
  };
}

function unstartedTableOf(leaves: Leaves, transaction: Transaction) {
  if (transaction.kind === "SessionOpen") return transaction;
  const session = transaction.kind === "SessionJoin" ? leaves.leaf(transaction.session) : undefined;
  if (session?.kind !== "Session" || session.phase !== WAITING) return undefined;
  return { game: session.game, moveSeconds: session.moveSeconds, setup: session.state };
}

/** Rules whose code is missing or impure cannot start a game, so execution deals with them. */
function ignoreUnusableCode(error: unknown): undefined {
  if (error instanceof SdkError && ["RULES_MISSING", "RULES_IMPURE"].includes(error.code)) return undefined;
  throw error;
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
