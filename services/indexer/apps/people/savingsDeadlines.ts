import { ZeroAddress } from "ethers";
import { DEADLINE_PATHS } from "../../../../protocol/api/deadlines";
import { DAY_SECONDS } from "../../../../protocol/durations";
import { deadlineRoute } from "../../api/queries/deadlines";
import { newestEvent } from "../../api/queries/events";
import type { IndexerStore } from "../../indexerStore";
import type { Route } from "../../route";
import { WINDOW_SECONDS } from "./savingsHandlers";

/** Mirrors `NOTICE_SECONDS` in `SavingsModule`. */
const NOTICE_SECONDS = 7 * DAY_SECONDS;
/** Mirrors `ADMIN_DELAY_SECONDS` in `SavingsModule`, which is also the longest delay of a payment. */
const ADMIN_DELAY_SECONDS = 30 * DAY_SECONDS;

/** Returns the savings key of a Safe, unless the Safe is not known to be genuine. */
async function keyOf(store: IndexerStore, safe: string): Promise<string | undefined> {
  const text = "select holder from indexer_safes where safe = ? and genuine = 1";
  const [row] = await store.query<{ holder: string }>(text, [safe]);
  return row?.holder;
}

/** Returns the owners that have accepted a Safe on chain. Anyone can make anyone else an owner. */
async function acceptingOwnersOf(store: IndexerStore, safe: string): Promise<string[]> {
  const text = "select owner from indexer_savers where safe = ? and owns = 1 and acted = 1 order by owner";
  const rows = await store.query<{ owner: string }>(text, [safe]);
  return rows.map(({ owner }) => owner);
}

/** The routes that list what the owners of savings Safes can still stop. */
export const SAVINGS_DEADLINE_ROUTES: readonly Route[] = [
  deadlineRoute({
    path: DEADLINE_PATHS.recoveries,
    summary: "List the votes to replace a savings key, which that key can stop by checking in",
    event: "RecoveryVoteCast",
    maxSeconds: NOTICE_SECONDS,
    async deadlineOf(store, { key, time, args: { safe, partner, newOwner, readyAt } }) {
      const holder = await keyOf(store, safe);
      const checkIn = await newestEvent(store, { subject: safe, name: "CheckedIn" });
      if (holder === undefined || newOwner === ZeroAddress || (checkIn?.key ?? "") > key) return undefined;
      // Until all partners have voted, the recovery is at least the notice period away.
      const endsAt = Number(readyAt) || time + NOTICE_SECONDS;
      const id = `${safe} ${partner} ${readyAt !== "0"} ${Math.floor(time / DAY_SECONDS)}`;
      return { id, kind: "recovery", subject: safe, accounts: [holder], endsAt };
    },
  }),
  deadlineRoute({
    path: DEADLINE_PATHS.payments,
    summary: "List the newly scheduled transactions of savings Safes, which their owners can cancel",
    event: "TxScheduled",
    maxSeconds: ADMIN_DELAY_SECONDS + WINDOW_SECONDS,
    async deadlineOf(store, { args: { safe, txId } }) {
      const text = "select expires_at from indexer_scheduled_txs where safe = ? and id = ?";
      const [open] = await store.query<{ expires_at: bigint }>(text, [safe, Number(txId)]);
      if (open === undefined) return undefined;
      const accounts = await acceptingOwnersOf(store, safe);
      // A transaction can be cancelled for as long as it has not run.
      return { id: `${safe} ${txId}`, kind: "payment", subject: safe, accounts, endsAt: Number(open.expires_at) };
    },
  }),
];
