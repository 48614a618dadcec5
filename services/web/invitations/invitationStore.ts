import { randomInt } from "node:crypto";
import type { Kysely } from "kysely";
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

/** The maximum number of stored invitations, in total and from one IP address. */
const CAPACITY = { total: 200_000, perAddress: 1_000 } as const;
/** The time for which a player's repeated `join` does not call the other players again. */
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
  /** The position of the player who opens the table. It stays secret until all seats are accepted. */
  opener: bigint;
  state: Invitation["state"];
  table_name: string;
  /** The IP address, or IPv6 prefix, whose limit the invitation counts against. */
  address: string;
  expires_at: bigint;
  changed_at: bigint;
  version: bigint;
  /** The player who last accepted or came back, and when. The others are to be notified. It is 0 until then. */
  caller: string;
  called_at: bigint;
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
          language text not null, guests text not null, opener bigint not null, state text not null,
          table_name text not null, address text not null, expires_at bigint not null, changed_at bigint not null,
          version bigint not null, caller text not null, called_at bigint not null)`,
        ...["host", "address", "expires_at", "changed_at"].map(
          (column) => `create index if not exists invitations_${column} on invitations (${column})`,
        ),
      ],
    },
  ],
};

const guestsOf = ({ guests }: Pick<InvitationRow, "guests">): string[] => guests.split(" ").filter(Boolean);
export const playersOf = (row: Pick<InvitationRow, "host" | "guests">): string[] => [row.host, ...guestsOf(row)];

/** Returns the part of a stored invitation that anyone with its link may see. */
export function invitationOf(row: InvitationRow): Invitation {
  const settings: TableSettings = JSON.parse(row.settings);
  const [all, opener] = [playersOf(row), Number(row.opener)];
  return {
    ...{ id: row.id, host: row.host, settings, guests: guestsOf(row), state: row.state },
    players: all.length < settings.seats ? undefined : [...all.slice(opener), ...all.slice(0, opener)],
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
   * Adds an invitation unless it exists, and cancels the host's oldest one if the host has too many.
   * @throws TOO_MANY_INVITATIONS if the IP address or the site has reached its limit.
   */
  async create(given: Pick<InvitationRow, "id" | "host" | "language" | "address">, settings: TableSettings) {
    const [db, now] = [await this.db(), this.now()];
    const live = db.selectFrom("invitations").where("expires_at", ">", now);
    const counted = live.select((each) => each.fn.countAll<bigint>().as("count"));
    const { count } = await counted.where("address", "=", given.address).executeTakeFirstOrThrow();
    if (count >= this.capacity.perAddress || this.total >= this.capacity.total)
      throw new HttpError(429, "TOO_MANY_INVITATIONS", "Too many invitations were sent today. Try again later.");
    const row: InvitationRow = {
      ...{ ...given, settings: JSON.stringify(settingsOf(settings)), opener: BigInt(randomInt(settings.seats)) },
      ...{ guests: "", state: "open", table_name: "", caller: "", called_at: 0n, version: 0n, changed_at: now },
      expires_at: now + BigInt(1_000 * INVITATION_SECONDS),
    };
    const adding = db.insertInto("invitations").values(row);
    await adding.onConflict((conflict) => conflict.doNothing()).execute();
    this.total++;
    const others = live.select("id").where((where) => where.and({ host: given.host, state: "open" }));
    const newest = await others.where("id", "!=", given.id).orderBy("expires_at", "desc").execute();
    for (const { id } of newest.slice(MAX_INVITATIONS - 1)) await this.apply({ type: "leave", id }, given.host);
    return this.get(given.id);
  }

  /**
   * Applies a player's action, and returns the invitation after it.
   * @throws UNKNOWN, INVITATION_CLOSED, INVITATION_FULL, NOT_INVITED or BUSY.
   */
  async apply(action: Exclude<InvitationAction, { type: "create" }>, player: string): Promise<InvitationRow> {
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      const [row, now] = [await this.get(action.id), this.now()];
      const change = changeOf(row, action, player, now);
      if (change === undefined) return row;
      const changed = await (await this.db())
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

  /** Returns the invitations that any process has changed within the last `ms` milliseconds. */
  async changedWithin(ms: number) {
    const all = (await this.db()).selectFrom("invitations").select(["id", "version", "host", "guests"]);
    return all.where("changed_at", ">", this.now() - BigInt(ms)).execute();
  }

  /** Deletes the expired invitations. */
  async sweep(): Promise<void> {
    const db = await this.db();
    await db.deleteFrom("invitations").where("expires_at", "<=", this.now()).execute();
    const counted = db.selectFrom("invitations").select((each) => each.fn.countAll<bigint>().as("count"));
    this.total = Number((await counted.executeTakeFirstOrThrow()).count);
  }

  /** Migrates the database on first use, so that the web server also starts while the database is down. */
  private async db(): Promise<Kysely<InvitationTables>> {
    await (this.migrated ??= migrate(this.engine, INVITATIONS_SCHEMA)).catch((error: unknown) => {
      this.migrated = undefined;
      throw error;
    });
    return this.engine.db;
  }

  private now(): bigint {
    return BigInt(this.clock.now());
  }
}

/** Returns the columns that a player's action changes, or undefined if it changes nothing. */
function changeOf(
  row: InvitationRow,
  action: Exclude<InvitationAction, { type: "create" }>,
  player: string,
  now: bigint,
): Partial<InvitationRow> | undefined {
  const [{ guests, players }, isPlayer] = [invitationOf(row), playersOf(row).includes(player)];
  if (action.type === "join") {
    if (row.state !== "open")
      throw new HttpError(409, "INVITATION_CLOSED", "This invitation was cancelled or has been used.");
    const call = { caller: player, called_at: now };
    if (isPlayer) return players && (row.caller !== player || now >= row.called_at + BigInt(CALL_GAP_MS)) ? call : undefined;
    if (players) throw new HttpError(409, "INVITATION_FULL", "Other players have accepted this invitation.");
    return { guests: [...guests, player].join(" "), ...call };
  }
  if (!isPlayer) throw new HttpError(409, "NOT_INVITED", "Only the players of an invitation can change it.");
  if (row.state !== "open") return undefined;
  if (action.type === "start") return players && { state: "started", table_name: action.table };
  return player === row.host ? { state: "cancelled" } : { guests: guests.filter((guest) => guest !== player).join(" ") };
}
