import type { SavingsModuleAbi } from "../../../../protocol/abi/savingsModule";
import type { IndexedScheduledTx } from "../../../../protocol/apps/people/savingsApi";
import type { Handlers, Occurrence } from "../../handlers/handler";

/** Mirrors `WINDOW_SECONDS` in `SavingsModule`. */
export const WINDOW_SECONDS = 14 * 86_400;
/** Maximum length of calldata that is stored, in hex characters. */
const MAX_DATA_CHARACTERS = 2_050;

const expiryOf = (dueAt: number, runs: number, everySeconds: number): number =>
  Math.min(dueAt + (runs - 1) * everySeconds + WINDOW_SECONDS, Number.MAX_SAFE_INTEGER);

/**
 * Marks a Safe so that its owners are read again, because they can change without `SavingsModule` emitting an event.
 */
const touch = ({ changes, key, text }: Occurrence<"safe">): void =>
  changes.run("update indexer_safes set unread = ? where safe = ?", key, text("safe"));

/**
 * Records that a Safe's owner called the module in person, which nobody else can fake.
 * @param caller The owner that made the call. Defaults to the Safe's configured key.
 */
function acted(event: Occurrence<"safe">, caller = ""): void {
  touch(event);
  event.changes.run(
    `insert into indexer_savers select coalesce(nullif(?, ''), holder), safe, 0, 1, unread from indexer_safes where safe = ?
     on conflict (owner, safe) do update set acted = 1, since = excluded.since where indexer_savers.acted = 0`,
    caller,
    event.text("safe"),
  );
}

const drop = ({ changes, text, number }: Occurrence<"safe" | "txId">): void =>
  changes.run("delete from indexer_scheduled_txs where safe = ? and id = ?", text("safe"), number("txId"));

/**
 * Event handlers for `SavingsModule`. Any contract can call the module and pose as a Safe, so `safeOwners.ts` checks
 * which callers are genuine Safes.
 */
export const SAVINGS_HANDLERS: Handlers<SavingsModuleAbi> = {
  SavingsConfigured({ changes, key, text }) {
    const replace = "on conflict (safe) do update set holder = excluded.holder, unread = excluded.unread";
    changes.run(`insert into indexer_safes values (?, ?, ?, 0) ${replace}`, text("safe"), text("key"), key);
    changes.run("delete from indexer_scheduled_txs where safe = ?", text("safe"));
  },
  AllowanceSpent: acted,
  CheckedIn: acted,
  RecoveryVoteCast: (event) => acted(event, event.text("partner")),
  TxScheduled(event) {
    const { changes, args, text, number } = event;
    const call: IndexedScheduledTx["call"] = args.call.data.length > MAX_DATA_CHARACTERS ? undefined : args.call;
    const dueAt = number("dueAt");
    const everySeconds = number("everySeconds");
    changes.run(
      "insert into indexer_scheduled_txs values (?, ?, ?, ?, ?, ?, ?)",
      text("safe"),
      number("txId"),
      Number(args.administers),
      Number(call !== undefined && call.tip !== "0"),
      dueAt,
      expiryOf(dueAt, number("runs"), everySeconds),
      JSON.stringify({ everySeconds, call }),
    );
    acted(event);
  },
  ScheduledTxExecuted(event) {
    const { changes, text, number } = event;
    touch(event);
    if (number("runs") === 0) return drop(event);
    changes.run(
      "update indexer_scheduled_txs set due = ? where safe = ? and id = ?",
      number("dueAt"),
      text("safe"),
      number("txId"),
    );
  },
  ScheduledTxCancelled(event) {
    acted(event, event.text("by"));
    drop(event);
  },
  AllScheduledTxsCancelled(event) {
    const safe = event.text("safe");
    const by = event.text("by");
    const isKey = "exists (select 1 from indexer_safes where safe = ? and holder = ?)";
    acted(event, by);
    event.changes.run(
      `delete from indexer_scheduled_txs where safe = ? and (administers = 0 or ${isKey})`,
      safe,
      safe,
      by,
    );
  },
};
