import { ownersOf, type SafeReader } from "../../../../sdk/chain/safeOwners";
import type { IndexerStore } from "../../indexerStore";
import type { ChainSource } from "../../chainSource";

const AT_ONCE = 16;

/**
 * Refreshes the owners of the Safes that had an event since they were last read, and returns true if more are waiting.
 * This runs in its own loop, so that a flood of Safes does not delay the indexing of blocks.
 */
export async function readSafeOwners(home: ChainSource, store: IndexerStore, signal: AbortSignal): Promise<boolean> {
  const module = home.config.contracts.SavingsModule?.address;
  const waiting = await store.query<Record<"safe" | "unread", string>>(
    `select safe, unread from indexer_safes where unread > '' order by unread limit ${AT_ONCE}`,
  );
  if (module === undefined || waiting.length === 0) return false;
  const block = await home.reader.finalized(signal);
  const cursor = await store.entity("cursor", home.config.chainId);
  // Another process may have stored later blocks.
  if (cursor === undefined || block.number < cursor.block) return false;
  const chain: SafeReader = {
    code: (account) => home.reader.codeAt(account, block, signal),
    call: (to, data) => home.reader.callAt(to, data, block, signal),
  };
  const found = await Promise.all(waiting.map(({ safe }) => ownersOf(chain, safe, module)));
  await store.write(async (inner) => {
    for (const [at, { safe, unread }] of waiting.entries()) {
      const read = "update indexer_safes set unread = '', genuine = ? where safe = ? and unread = ? returning safe";
      if ((await inner.query(read, [Number(found[at] !== undefined), safe, unread])).length === 0) continue;
      await inner.query("update indexer_savers set owns = 0 where safe = ?", [safe]);
      const owns = "insert into indexer_savers values (?, ?, 1, 0, ?) on conflict (owner, safe) do update set owns = 1";
      for (const owner of found[at] ?? []) await inner.query(owns, [owner, safe, unread]);
    }
    await inner.query("delete from indexer_scheduled_txs where expires_at <= ?", [cursor.time]);
  });
  return waiting.length === AT_ONCE;
}
