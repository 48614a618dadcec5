import { sql, type Kysely } from "kysely";
import {
  INVITATION_SECONDS,
  MAX_INVITATIONS,
  type Invitation,
  type InvitationAction,
} from "../../../protocol/api/invitations";
import { settingsOf, type TableSettings } from "../../../protocol/api/lobby";
import { HttpError, notFound } from "../../../runtime/http/httpError";
import type { Clock } from "../../../runtime/ports";
import { migrate, type StoreSchema } from "../../../runtime/sql/migrate";
import type { SqlEngine } from "../../../runtime/sql/sqlEngine";

/** The maximum number of stored invitations in any state: in total, from one IP address and from one host. */
const CAPACITY = { total: 200_000, address: 1_000, host: 3 * MAX_INVITATIONS } as const;
/** The share of the total that a full database keeps. Choosing these invitations reads all rows, so it must be rare. */
const KEPT_WHEN_FULL = 0.95;
/** The minimum time between two calls by an invitation's host, and between two calls by any of its invitees. */
const CALL_GAP_MS = 300_000;
/** The number of attempts to change an invitation that other requests are changing too. */
const ATTEMPTS = 8;

/** A stored invitation. Addresses are in lower case, and times are in Unix milliseconds. */
export interface InvitationRow {
  id: string;
  host: string;
  /** The `TableSettings`, as JSON. */
  settings: string;
  language: string;
  /** The addresses of the players who have accepted, separated by spaces. */
  guests: string;
  state: Invitation["state"];
  table_name: string;
  /** The IP address, or IPv6 prefix, whose limit the invitation counts against. */
  address: string;
  expires_at: bigint;
  changed_at: bigint;
  version: bigint;
  /** The player who last took the last seat or came back, and when. The others are to be notified. */
  caller: string;
  called_at: bigint;
  /** The times of the last call by the host and by any invitee. Like `called_at`, they are 0 before the first one. */
  host_called_at: bigint;
  guest_called_at: bigint;
}

export interface InvitationTables {
  invitations: InvitationRow;
}

export const INVITATIONS_SCHEMA: StoreSchema = {
  title: "The invitations database",
  versionTable: "invitations_schema_version",
  migrations: [
    {
      name: "1.0",
      statements: [
        `create table if not exists invitations (id text primary key, host text not null, settings text not null,
          language text not null, guests text not null, state text not null,
          table_name text not null, address text not null, expires_at bigint not null, changed_at bigint not null,
          version bigint not null, caller text not null, called_at bigint not null,
          host_called_at bigint not null, guest_called_at bigint not null)`,
        ...["host", "address", "expires_at", "changed_at"].map(
          (column) => `create index if not exists invitations_${column} on invitations (${column})`,
        ),
      ],
    },
  ],
};

const inviteesOf = ({ guests }: Pick<InvitationRow, "guests">): string[] => guests.split(" ").filter(Boolean);
export const playersOf = (row: Pick<InvitationRow, "host" | "guests">): string[] => [row.host, ...inviteesOf(row)];

/** Returns the part of a stored invitation that anyone with its link may see. */
export function invitationOf(row: InvitationRow): Invitation {
  const settings: TableSettings = JSON.parse(row.settings);
  const all = playersOf(row);
  return {
    id: row.id,
    host: row.host,
    settings,
    invitees: inviteesOf(row),
    state: row.state,
    players: all.length < settings.seats ? undefined : all,
    table: row.table_name || undefined,
    expires: Math.floor(Number(row.expires_at) / 1_000),
  };
}

/** Stores invitations for a day. Any number of processes can share the database. */
export class InvitationStore {
  private migrated: Promise<unknown> | undefined;
  /** The number of invitations as of the last sweep, plus those that this process has added since. */
  private total = 0;

  /** @param onChange Called with the addresses of the players of each invitation that this process changes. */
  constructor(
    private readonly engine: SqlEngine<InvitationTables>,
    private readonly clock: Pick<Clock, "now">,
    private readonly onChange: (players: readonly string[]) => void,
    private readonly capacity: Record<keyof typeof CAPACITY, number> = CAPACITY,
  ) {}

  /** Returns the unexpired invitations with these IDs. */
  async find(ids: readonly string[]): Promise<readonly InvitationRow[]> {
    const all = (await this.db()).selectFrom("invitations").selectAll();
    return all.where("id", "in", ids).where("expires_at", ">", this.now()).execute();
  }

  /** Returns an unexpired invitation. Throws UNKNOWN if there is none with this ID. */
  async get(id: string): Promise<InvitationRow> {
    const [row] = await this.find([id]);
    if (row === undefined) throw notFound("UNKNOWN", "This invitation has expired or never existed.");
    return row;
  }

  /**
   * Adds an invitation unless it exists, and cancels the host's oldest open one if the host has too many. At a limit of
   * the database, it evicts other invitations instead of failing, so that nobody can block new ones by filling it.
   */
  async create(given: Pick<InvitationRow, "id" | "host" | "language" | "address">, settings: TableSettings) {
    const db = await this.db();
    const now = this.now();
    const row: InvitationRow = {
      ...given,
      settings: JSON.stringify(settingsOf(settings)),
      guests: "",
      state: "open",
      table_name: "",
      caller: "",
      called_at: 0n,
      host_called_at: 0n,
      guest_called_at: 0n,
      version: 0n,
      changed_at: now,
      expires_at: now + BigInt(1_000 * INVITATION_SECONDS),
    };
    const adding = db.insertInto("invitations").values(row).returning("id");
    const added = await adding.onConflict((conflict) => conflict.doNothing()).executeTakeFirst();
    if (added === undefined) return this.get(given.id);
    const live = db.selectFrom("invitations").where("expires_at", ">", now);
    const others = live.select("id").where((where) => where.and({ host: given.host, state: "open" }));
    const newest = await others.where("id", "!=", given.id).orderBy("expires_at", "desc").execute();
    for (const { id } of newest.slice(MAX_INVITATIONS - 1)) await this.apply({ type: "leave", id }, given.host);
    this.total++;
    for (const column of ["host", "address"] as const) {
      const evicted = await this.evict({ [column]: given[column] }, this.capacity[column], this.capacity[column]);
      this.total -= evicted.deleted;
    }
    if (this.total > this.capacity.total) await this.sweep();
    return this.get(given.id);
  }

  /**
   * Applies a player's action, and returns the invitation after it.
   * @param seated For `start`, the owners who are playing at the reported table.
   * @throws UNKNOWN, INVITATION_CLOSED, INVITATION_FULL, NOT_INVITED, NOT_STARTED or BUSY.
   */
  async apply(
    action: Exclude<InvitationAction, { type: "create" }>,
    player: string,
    seated: readonly string[] = [],
  ): Promise<InvitationRow> {
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      const row = await this.get(action.id);
      const now = this.now();
      const change = changeOf(row, action, player, seated, now);
      if (change === undefined) return row;
      const changed = await (
        await this.db()
      )
        .updateTable("invitations")
        .set({ ...change, changed_at: now, version: row.version + 1n })
        .where((where) => where.and({ id: row.id, version: row.version }))
        .returningAll()
        .executeTakeFirst();
      if (changed === undefined) continue;
      this.onChange([...playersOf(row), player]);
      return changed;
    }
    throw new HttpError(503, "BUSY", "Other players are changing this invitation. Try again.");
  }

  /**
   * Marks an open invitation as changed, so that every web server tells its players' pages to read it again. It does
   * nothing unless `players` are the invitation's own, because anyone with the link can put its ID in a ticket.
   */
  async announce(id: string, players: readonly string[]): Promise<void> {
    const [host = "", ...invitees] = players;
    const db = await this.db();
    const row = await db
      .updateTable("invitations")
      .set((column) => ({ changed_at: this.now(), version: column("version", "+", 1n) }))
      .where((where) => where.and({ id, state: "open", host, guests: invitees.join(" ") }))
      .returning(["host", "guests"])
      .executeTakeFirst();
    if (row !== undefined) this.onChange(playersOf(row));
  }

  /** Returns the invitations that any process has changed within the last `ms` milliseconds. */
  async changedWithin(ms: number) {
    const all = (await this.db()).selectFrom("invitations").select(["id", "version", "host", "guests"]);
    return all.where("changed_at", ">", this.now() - BigInt(ms)).execute();
  }

  /** Deletes the expired invitations, and makes room if the database is full. */
  async sweep(): Promise<void> {
    // Requests that arrive in the meantime must not start further sweeps.
    this.total = 0;
    await (await this.db()).deleteFrom("invitations").where("expires_at", "<=", this.now()).execute();
    const { total } = this.capacity;
    const { count, deleted } = await this.evict({}, total, Math.ceil(KEPT_WHEN_FULL * total));
    this.total += count - deleted;
  }

  /**
   * Reduces the invitations in `scope` to `kept` if there are more than `max`. Closed ones are deleted first. Open ones
   * are taken from the IP addresses that have the most, and there from the hosts that have the most, oldest first.
   * @returns The number of invitations in `scope` before, and the number that were deleted.
   */
  private async evict(scope: Partial<Pick<InvitationRow, "host" | "address">>, max: number, kept: number) {
    const db = await this.db();
    const rows = db.selectFrom("invitations").where((where) => where.and(scope));
    const counted = rows.select((each) => each.fn.countAll<bigint>().as("count"));
    const count = Number((await counted.executeTakeFirstOrThrow()).count);
    if (count <= max) return { count, deleted: 0 };
    const closed = sql`state <> 'open' or expires_at <= ${this.now()}`.as("closed");
    const { rows: deleted } = await sql`
      with scoped as ${rows.select(["id", "host", "address", "expires_at", closed])},
        by_host as (select *, row_number() over (partition by address, host order by closed, expires_at desc) as of_host
          from scoped),
        by_address as (select *,
          row_number() over (partition by address order by closed, of_host, expires_at desc) as of_address from by_host)
      delete from invitations where id in (select id from by_address order by closed, of_address, expires_at desc
        limit ${BigInt(count)} offset ${BigInt(kept)}) returning id`.execute(db);
    return { count, deleted: deleted.length };
  }

  /** Migrates the database on first use, so that the web server also starts while the database is down. */
  private async db(): Promise<Kysely<InvitationTables>> {
    this.migrated ??= migrate(this.engine, INVITATIONS_SCHEMA);
    await this.migrated.catch((error: unknown) => {
      this.migrated = undefined;
      throw error;
    });
    return this.engine.db;
  }

  private now(): bigint {
    return BigInt(this.clock.now());
  }
}

/**
 * Returns the columns by which a player calls the others, or undefined if the last call was too recent. All invitees share
 * one limit, because anyone with the link can join and leave with any number of accounts.
 */
function callOf(row: InvitationRow, player: string, now: bigint): Partial<InvitationRow> | undefined {
  const column = player === row.host ? "host_called_at" : "guest_called_at";
  if (row[column] !== 0n && now < row[column] + BigInt(CALL_GAP_MS)) return undefined;
  return { caller: player, called_at: now, [column]: now };
}

/** Returns the columns that a player's action changes, or undefined if it changes nothing. */
function changeOf(
  row: InvitationRow,
  action: Exclude<InvitationAction, { type: "create" }>,
  player: string,
  seated: readonly string[],
  now: bigint,
): Partial<InvitationRow> | undefined {
  const { invitees, players, settings } = invitationOf(row);
  const isPlayer = playersOf(row).includes(player);
  if (action.type === "join") {
    if (row.state !== "open") {
      throw new HttpError(409, "INVITATION_CLOSED", "This invitation was cancelled or has been used.");
    }
    if (isPlayer) return players && callOf(row, player, now);
    if (players) throw new HttpError(409, "INVITATION_FULL", "Other players have accepted this invitation.");
    const isLast = playersOf(row).length + 1 === settings.seats;
    return { guests: [...invitees, player].join(" "), ...(isLast && callOf(row, player, now)) };
  }
  if (!isPlayer) throw new HttpError(409, "NOT_INVITED", "Only the players of an invitation can change it.");
  if (row.state !== "open") return undefined;
  if (action.type === "start") {
    if (players?.every((owner) => seated.includes(owner))) return { state: "started", table_name: action.table };
    throw new HttpError(409, "NOT_STARTED", "The players of this invitation are not playing its game at that table.");
  }
  return player === row.host
    ? { state: "cancelled" }
    : { guests: invitees.filter((invitee) => invitee !== player).join(" ") };
}
