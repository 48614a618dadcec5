import { randomUUID } from "node:crypto";
import { sql, type Kysely } from "kysely";
import { configError } from "../../runtime/config/settings";
import { HttpError } from "../../runtime/http/httpError";
import { UNIX_CLOCKS, type DatabaseClock } from "../../runtime/lease/databaseClock";
import { nextHandOver, type HandOvers } from "../../runtime/lease/handOvers";
import { LeaseTable, type Claim } from "../../runtime/lease/leaseTable";
import { migrate, type StoreSchema } from "../../runtime/sql/migrate";
import type { SqlEngine } from "../../runtime/sql/sqlEngine";
import { Mutex } from "../../sdk/mutex";
import type { KeyStore } from "../../sdk/site/playerAccount";
import { encryptColumn, nameOf, type SecretColumn } from "../secrets/encryptColumn";
import type { SecretBox } from "../secrets/secretBox";

/** The time after which another process takes over a table whose process has stopped. A turn lasts 60 seconds. */
export const LEASE_MS = 10_000;
/** The time after which bots abandon a game, so that a player who stalls cannot hold their seats for days. */
export const MAX_GAME_MS = 2 * 3_600_000;
const TABLES_PER_CLIENT = 3;
/** The part of all seats that the players at one IP address can hold together. */
const ADDRESS_SHARE = 1 / 4;
const LEASE_COLUMNS = {
  table: "bot_tables",
  holder: "runner",
  expiresAt: "lease_until",
  released: { holder: "", expiresAt: 0n },
};
const SAVED: SecretColumn = { table: "bot_tables", key: "opening", column: "saved" };

/** A table at which bots play. */
export interface BotTable {
  /** The session ID in decimal, and the session's leaf index. */
  readonly opening: string;
  readonly leaf: bigint;
  /** The number of seats that the table counts as against `maxSeats`. */
  readonly weight: bigint;
  /** The client that asked for the bots: the key of its limits, that of its IP address, and that address itself. */
  readonly client: string;
  readonly address: string;
  readonly ip: string;
  /** The process that plays the table, and when its lease ends. Times are in Unix milliseconds. */
  readonly runner: string;
  readonly lease_until: bigint;
  readonly ends_at: bigint;
  /** The bots' unconfirmed moves and secrets, as an encrypted JSON object. */
  readonly saved: string;
  /** 1 while the process that plays the table is failing at it and offers it to the others, and otherwise 0. */
  readonly is_offered: bigint;
  /** The length of the latest series of handovers, and the time of its last one. */
  readonly handovers: bigint;
  readonly handed_over_at: bigint;
}

/** A table that another process offers, with its earlier handovers. */
export type OfferedTable = BotTable & HandOvers;

export interface BotsDatabase {
  bot_tables: BotTable;
  /** The address of the first bot, which identifies the key file. */
  bot_keys: { id: bigint; owner: string };
}

export const BOTS_SCHEMA: StoreSchema = {
  title: "The bots service's database",
  versionTable: "bots_schema_version",
  migrations: [
    {
      name: "1.0",
      statements: [
        "create table if not exists bot_keys (id bigint primary key, owner text not null)",
        `create table if not exists bot_tables (opening text primary key, leaf bigint not null, weight bigint not null,
          client text not null, address text not null, ip text not null, runner text not null,
          lease_until bigint not null, ends_at bigint not null, saved text not null)`,
      ],
    },
    {
      name: "handovers",
      statements: [
        "alter table bot_tables add column is_offered bigint not null default 0",
        "alter table bot_tables add column handovers bigint not null default 0",
        "alter table bot_tables add column handed_over_at bigint not null default 0",
      ],
    },
    // It keeps 3.0.0 from opening the database, whose secrets the service encrypts when it starts.
    { name: "encrypted secrets", statements: [] },
  ],
};

/**
 * Migrates the database, and checks that this process has the same bots as the others that share it.
 * @throws CONFIG_INVALID if it has other bots, which the other machines would count as people.
 */
export async function openBotTables(
  engine: SqlEngine<BotsDatabase>,
  owner: string,
  keyFile: string,
  box: SecretBox,
): Promise<void> {
  await migrate(engine, BOTS_SCHEMA);
  const adding = engine.db.insertInto("bot_keys").values({ id: 1n, owner });
  await adding.onConflict((conflict) => conflict.doNothing()).execute();
  const known = await engine.db.selectFrom("bot_keys").select("owner").executeTakeFirstOrThrow();
  if (known.owner === owner) return encryptColumn(engine.db, SAVED, box);
  throw configError([
    `bots: ${keyFile} is not the key file that this site's database was created with. ` +
      "Copy that file from another machine of the site or from a backup, and restart the site.",
  ]);
}

/** Stores the tables at which a site's bots play, and leases each of them to one process at a time. */
export class BotTables {
  private readonly runner = randomUUID();
  private readonly admissions = new Mutex();
  private readonly db: Kysely<BotsDatabase>;
  private readonly clock: DatabaseClock;
  private readonly leases: LeaseTable<BotTable>;

  constructor(
    engine: SqlEngine<BotsDatabase>,
    private readonly maxSeats: number,
    private readonly box: SecretBox,
  ) {
    this.db = engine.db;
    this.clock = UNIX_CLOCKS[engine.kind];
    this.leases = new LeaseTable({ ...LEASE_COLUMNS, clock: this.clock });
  }

  /**
   * Adds a table, and leases it to this process. Returns undefined if it was added before.
   * @throws TOO_MANY_BOT_GAMES if the client has too many tables, or BOTS_BUSY if its address or the site has.
   */
  add(table: Pick<BotTable, "opening" | "leaf" | "weight" | "client" | "address" | "ip">) {
    return this.admissions.runExclusive(async (): Promise<BotTable | undefined> => {
      const all = await this.db.selectFrom("bot_tables").select(["opening", "weight", "client", "address"]).execute();
      if (all.some(({ opening }) => opening === table.opening)) return undefined;
      if (all.filter(({ client }) => client === table.client).length >= TABLES_PER_CLIENT) {
        throw new HttpError(429, "TOO_MANY_BOT_GAMES", "Finish one of your games against bots first.");
      }
      const seatsOf = (tables: typeof all): number =>
        Number(tables.reduce((sum, { weight }) => sum + weight, table.weight));
      const neighbors = all.filter(({ address }) => address === table.address);
      if (seatsOf(all) > this.maxSeats || seatsOf(neighbors) > ADDRESS_SHARE * this.maxSeats) {
        throw new HttpError(503, "BOTS_BUSY", "All bots are busy. Try again in a minute.");
      }
      const saved = this.box.encrypt(nameOf(SAVED), "{}");
      const lease = { runner: this.runner, lease_until: this.clock.after(LEASE_MS), is_offered: 0n };
      const fresh = { ends_at: this.clock.after(MAX_GAME_MS), saved, handovers: 0n, handed_over_at: 0n };
      return this.db
        .insertInto("bot_tables")
        .values({ ...table, ...lease, ...fresh })
        .onConflict((conflict) => conflict.doNothing())
        .returningAll()
        .executeTakeFirst();
    });
  }

  /**
   * Deletes expired tables, renews this process's leases and takes over lapsed ones. Returns this process's tables.
   * @param failing The tables that this process offers to the others. It keeps each of them until one is taken.
   */
  async claim(failing: readonly string[] = []): Promise<readonly BotTable[]> {
    await this.db.deleteFrom("bot_tables").where("ends_at", "<=", this.clock.now).execute();
    const isOffered = failing.length === 0 ? 0n : sql`case when opening in (${sql.join(failing)}) then 1 else 0 end`;
    const { rows } = await this.leases.take(this.onAllTables, LEASE_MS, { is_offered: isOffered }).execute(this.db);
    return rows;
  }

  /** Returns the tables that other processes offer, except those whose previous handover was too recent. */
  async offered(): Promise<readonly OfferedTable[]> {
    const { rows } = await sql<OfferedTable>`select *, ${this.leases.handOvers} from bot_tables
      where is_offered = 1 and runner <> ${this.runner}`.execute(this.db);
    return rows.filter((row) => nextHandOver(row) !== undefined);
  }

  /** Takes over an offered table. Returns undefined if the offer was withdrawn, or another process was faster. */
  async accept(offer: OfferedTable): Promise<BotTable | undefined> {
    const count = nextHandOver(offer);
    if (count === undefined) return undefined;
    const isUnchanged = sql`opening = ${offer.opening} and handed_over_at = ${offer.handed_over_at} and is_offered = 1`;
    const claim = { rows: isUnchanged, holder: offer.runner };
    const handOver = this.leases.handOver(claim, this.runner, BigInt(count), LEASE_MS, { is_offered: 0n });
    return (await handOver.execute(this.db)).rows[0];
  }

  /** Ends this process's leases, so that the next process continues its games at once. */
  async release(): Promise<void> {
    await this.leases.release(this.onAllTables).execute(this.db);
  }

  async remove(opening: string): Promise<void> {
    await this.db.deleteFrom("bot_tables").where("opening", "=", opening).execute();
  }

  /**
   * Returns the store for a table's moves and secrets. Writing fails once another process holds the lease. A move is
   * stored before it is signed, so two processes never commit to different secrets.
   */
  async storeOf(opening: string): Promise<KeyStore> {
    const row = await this.db
      .selectFrom("bot_tables")
      .select("saved")
      .where("opening", "=", opening)
      .executeTakeFirst();
    const json = row === undefined ? "{}" : this.box.decrypt(nameOf(SAVED), row.saved);
    let saved: Readonly<Record<string, string | undefined>> = JSON.parse(json);
    const mutex = new Mutex();
    const put = (name: string, value?: string): Promise<void> =>
      mutex.runExclusive(async () => {
        const next = { ...saved, [name]: value };
        const encrypted = this.box.encrypt(nameOf(SAVED), JSON.stringify(next));
        const update = this.db.updateTable("bot_tables").set({ saved: encrypted });
        const own = update.where(this.leases.isHeld({ rows: sql`opening = ${opening}`, holder: this.runner }));
        await own.returning("opening").executeTakeFirstOrThrow();
        saved = next;
      });
    return { get: async (name) => saved[name], put, remove: (name) => put(name) };
  }

  private get onAllTables(): Claim {
    return { rows: sql`true`, holder: this.runner };
  }
}
