import { setImmediate } from "node:timers/promises";
import { sql } from "kysely";
import { CHAT_KINDS } from "../../../protocol/nostr/chat";
import { networkOf, replaceEvents, type Db } from "./eventTables";

/** The numbers of rows that one statement reads and deletes. SQLite blocks the relay's only thread meanwhile. */
const READ_ROWS = 1_000;
const DELETED_ROWS = 100;

/** The kind is a literal, because a database may not use a partial index for a parameter. */
const IS_NOT_PROFILE = sql<boolean>`kind <> ${sql.lit(CHAT_KINDS.profile)}`;
/** Matches the rows that expire, which are messages and the lists of a key that no longer has a profile. */
const CAN_EXPIRE = sql<boolean>`(kind = ${sql.lit(CHAT_KINDS.wrap)} or not exists (select 1 from nostr_events as profile
  where profile.owner = nostr_events.owner and profile.kind = ${sql.lit(CHAT_KINDS.profile)}))`;

/** A place in the order of arrival. */
interface Arrival {
  readonly received_at: bigint;
  readonly number: bigint;
}

interface Expirable extends Arrival {
  readonly network: string;
  readonly bytes: bigint;
}

/** Deletes expired and excess events, a few at a time. */
export class EventSweeper {
  /**
   * The last event that has reached its age limit. If it was kept then, it stays until its key loses its profile, which
   * gives it a new time of arrival. So no event has to be examined twice.
   */
  private examined: Arrival = { received_at: -1n, number: 0n };

  constructor(private readonly db: Db) {}

  /**
   * Deletes the events that can expire and have arrived by `expiry`. If the rest of them exceed `maxBytes`, it then
   * deletes those of the largest client in the largest network, again and again, until the rest fits.
   */
  async sweep(expiry: bigint, maxBytes: bigint): Promise<void> {
    for await (const { rows, last } of this.pages(this.examined, expiry)) {
      await this.delete(rows);
      this.examined = last;
    }
    const { bytes } = await this.db.selectFrom("nostr_count").select("bytes").executeTakeFirstOrThrow();
    if (bytes <= maxBytes) return;
    const sizes = new Map<string, bigint>();
    for await (const { rows } of this.pages(this.examined)) {
      for (const { network, bytes } of rows) sizes.set(network, (sizes.get(network) ?? 0n) + bytes);
    }
    const clients = largestClients(sizes, maxBytes);
    if (clients.size === 0) return;
    for await (const { rows } of this.pages(this.examined)) {
      await this.delete(rows.filter(({ network }) => clients.has(network)));
    }
  }

  /** Yields the events that can expire, among those that have arrived after `start` and by the time `end`. */
  private async *pages(
    start: Arrival,
    end = BigInt(Number.MAX_SAFE_INTEGER),
  ): AsyncGenerator<{ readonly rows: readonly Expirable[]; readonly last: Arrival }> {
    for (let last = start; ;) {
      const page = await this.db
        .selectFrom("nostr_events")
        .select(["received_at", "number", "network", "bytes", CAN_EXPIRE.as("canExpire")])
        .where(IS_NOT_PROFILE)
        .where(sql<boolean>`(received_at, number) > (${last.received_at}, ${last.number})`)
        .where("received_at", "<=", end)
        .orderBy("received_at")
        .orderBy("number")
        .limit(READ_ROWS)
        .execute();
      last = page.at(-1) ?? last;
      yield { rows: page.filter(({ canExpire }) => Boolean(canExpire)), last };
      if (page.length < READ_ROWS) return;
      await setImmediate();
    }
  }

  private async delete(rows: readonly Arrival[]): Promise<void> {
    for (let at = 0; at < rows.length; at += DELETED_ROWS) {
      const numbers = rows.slice(at, at + DELETED_ROWS).map(({ number }) => number);
      await this.db.transaction().execute(async (tx) => {
        // This takes the lock, after which no key can get its profile back.
        await replaceEvents(tx, [], 0n);
        const expirable = tx.selectFrom("nostr_events").select("number").where("number", "in", numbers);
        const confirmed = await expirable.where(CAN_EXPIRE).execute();
        await replaceEvents(
          tx,
          confirmed.map(({ number }) => number),
          0n,
        );
      });
      await setImmediate();
    }
  }
}

/** Returns the clients whose events must go so that the others' fit into `maxBytes`. */
function largestClients(sizes: ReadonlyMap<string, bigint>, maxBytes: bigint): ReadonlySet<string> {
  const clients = Array.from(sizes, ([network, size]) => ({ network, size }));
  clients.sort((one, other) => Number(one.size - other.size));
  // A client's rank is the size that its network has once all of its larger clients are deleted.
  const networks = new Map<string, bigint>();
  const ranked = clients.map((client) => {
    const rank = (networks.get(networkOf(client)) ?? 0n) + client.size;
    networks.set(networkOf(client), rank);
    return { ...client, rank };
  });
  let excess = clients.reduce((all, { size }) => all + size, -maxBytes);
  const largest = new Set<string>();
  for (const { network, size } of ranked.sort((one, other) => Number(other.rank - one.rank))) {
    if (excess <= 0n) break;
    largest.add(network);
    excess -= size;
  }
  return largest;
}
