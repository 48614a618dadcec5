import { sql, type Kysely } from "kysely";
import { NO_ACCOUNT, type PushTarget } from "../../protocol/api/push";
import { migrate, type StoreSchema } from "../../runtime/sql/migrate";
import type { SqlEngine } from "../../runtime/sql/sqlEngine";
import { encryptColumn, nameOf, type SecretColumn } from "../secrets/encryptColumn";
import type { SecretBox } from "../secrets/secretBox";

export const PUSH_LIMITS = {
  /** Number of subscriptions of one owner, and also of one account, whose owner can change any number of times. */
  perSubscriber: 5,
  /** Number of tables that are watched for one account. */
  tablesPerAccount: 20,
  /** Number of subscriptions of all owners together. */
  total: 200_000,
  /** Lifetime of a subscription that is not renewed. The web app renews it at the start of each game. */
  subscriptionSeconds: 90 * 86_400,
} as const;

/** A wager has 128 bits, so it is stored as text. Padding it to this length makes it sort as a number. */
const WAGER_DIGITS = 39;

const PRIVATE_KEY: SecretColumn = { table: "push_keys", key: "id", column: "private_key" };
const AUTH: SecretColumn = { table: "push_subscriptions", key: "endpoint", column: "auth" };

/** All times are Unix seconds. The columns `private_key` and `auth` are encrypted. */
export interface PushTables {
  push_keys: { id: bigint; public_key: string; private_key: string };
  push_subscriptions: {
    endpoint: string;
    owner: string;
    account: bigint;
    signer: string;
    p256dh: string;
    auth: string;
    expires_at: bigint;
  };
  /** The tables at which a subscriber sits, with one row for each subscribed account at the table. */
  push_tables: { leaf: bigint; account: bigint; is_running: bigint; wager: string; expires_at: bigint };
  /** The notifications that some process has sent. */
  push_sent: { id: string; expires_at: bigint };
}

export const PUSH_SCHEMA: StoreSchema = {
  title: "The push service's database",
  versionTable: "push_schema_version",
  migrations: [
    {
      name: "1.0",
      statements: [
        "create table if not exists push_keys (id bigint primary key, public_key text not null, private_key text not null)",
        `create table if not exists push_subscriptions (endpoint text primary key, owner text not null, account bigint not null,
           signer text not null, p256dh text not null, auth text not null, expires_at bigint not null)`,
        "create index if not exists push_subscriptions_owner on push_subscriptions (owner, expires_at)",
        "create index if not exists push_subscriptions_expiry on push_subscriptions (expires_at)",
        "create index if not exists push_subscriptions_account on push_subscriptions (account, expires_at)",
        `create table if not exists push_tables (leaf bigint not null, account bigint not null, is_running bigint not null,
           wager text not null, expires_at bigint not null, primary key (leaf, account))`,
        "create index if not exists push_tables_account on push_tables (account)",
        "create table if not exists push_sent (id text primary key, expires_at bigint not null)",
        "create index if not exists push_sent_expiry on push_sent (expires_at)",
      ],
    },
    // It keeps 3.0.0 from opening the database, whose secrets the service encrypts when it starts.
    { name: "encrypted secrets", statements: [] },
  ],
};

/** The key pair with which a site identifies itself to push services (RFC 8292), in base64url. */
export interface VapidKeys {
  readonly publicKey: string;
  readonly privateKey: string;
}

/** The player who authorized a subscription. */
export interface Subscriber {
  readonly owner: string;
  /** Leaf index of the layer 2 account that the request named, or `NO_ACCOUNT`. */
  readonly account: number;
  /** Address of the key that signed the request. */
  readonly signer: string;
}

export interface Subscription extends Subscriber {
  readonly target: PushTarget;
}

interface WatchedTable {
  readonly leaf: number;
  readonly isRunning: boolean;
  readonly wager: bigint;
  readonly expiresAt: number;
}

/** The push service's database. Any number of processes may share it. Owners are lowercase addresses. */
export class PushStore {
  private constructor(
    private readonly db: Kysely<PushTables>,
    private readonly box: SecretBox,
    readonly keys: VapidKeys,
  ) {}

  /**
   * Migrates the database. `newKeys` become the site's keys unless it already has some.
   * @throws CONFIG_INVALID if its secrets were encrypted with another key.
   */
  static async open(engine: SqlEngine<PushTables>, newKeys: VapidKeys, box: SecretBox): Promise<PushStore> {
    await migrate(engine, PUSH_SCHEMA);
    const { db } = engine;
    await db
      .insertInto("push_keys")
      .values({
        id: 1n,
        public_key: newKeys.publicKey,
        private_key: box.encrypt(nameOf(PRIVATE_KEY), newKeys.privateKey),
      })
      .onConflict((conflict) => conflict.doNothing())
      .execute();
    await encryptColumn(db, PRIVATE_KEY, box);
    const stored = await db.selectFrom("push_keys").selectAll().executeTakeFirstOrThrow();
    const privateKey = box.decrypt(nameOf(PRIVATE_KEY), stored.private_key);
    await encryptColumn(db, AUTH, box);
    return new PushStore(db, box, { publicKey: stored.public_key, privateKey });
  }

  /** Adds or renews a subscription, and deletes the account's and the owner's oldest ones beyond the limit. */
  async subscribe({ owner, account, signer }: Subscriber, { endpoint, keys }: PushTarget, now: number): Promise<void> {
    const row = {
      owner,
      account: BigInt(account),
      signer,
      p256dh: keys.p256dh,
      auth: this.box.encrypt(nameOf(AUTH), keys.auth),
      expires_at: BigInt(now + PUSH_LIMITS.subscriptionSeconds),
    };
    await this.db
      .insertInto("push_subscriptions")
      .values({ endpoint, ...row })
      .onConflict((conflict) => conflict.column("endpoint").doUpdateSet(row))
      .execute();
    const rest = this.db.selectFrom("push_subscriptions").select("endpoint").where("endpoint", "!=", endpoint);
    const ofAccount = account === NO_ACCOUNT ? [] : [rest.where("account", "=", row.account)];
    for (const others of [...ofAccount, rest.where("owner", "=", owner)]) {
      const newest = others.orderBy("expires_at", "desc").limit(PUSH_LIMITS.perSubscriber - 1);
      await this.db
        .deleteFrom("push_subscriptions")
        .where("endpoint", "in", others)
        .where("endpoint", "not in", newest)
        .execute();
    }
  }

  async unsubscribe(endpoint: string): Promise<void> {
    await this.db.deleteFrom("push_subscriptions").where("endpoint", "=", endpoint).execute();
  }

  /**
   * Returns an owner's subscriptions, or only those for one account. Always pass the account of a seat, because anyone
   * can give the owner another account, with all its seats, through `ChangeOwner`.
   */
  async subscriptionsOf(owner: string, account?: number): Promise<Subscription[]> {
    const all = this.db.selectFrom("push_subscriptions").selectAll().where("owner", "=", owner);
    const rows = await (account === undefined ? all : all.where("account", "=", BigInt(account))).execute();
    return rows.map((row) => ({
      owner,
      account: Number(row.account),
      signer: row.signer,
      target: { endpoint: row.endpoint, keys: { p256dh: row.p256dh, auth: this.box.decrypt(nameOf(AUTH), row.auth) } },
    }));
  }

  /**
   * Watches a table for an account, and drops the account's tables of the lowest priority beyond the limit. Each account
   * has its own row, so that a player cannot end an opponent's notifications by exceeding the limit.
   */
  async watch(account: number, { leaf, isRunning, wager, expiresAt }: WatchedTable): Promise<void> {
    const row = {
      is_running: BigInt(isRunning),
      wager: `${wager}`.padStart(WAGER_DIGITS, "0"),
      expires_at: BigInt(expiresAt),
    };
    await this.db
      .insertInto("push_tables")
      .values({ leaf: BigInt(leaf), account: BigInt(account), ...row })
      .onConflict((conflict) => conflict.columns(["leaf", "account"]).doUpdateSet(row))
      .execute();
    const kept = this.tablesByPriority().where("account", "=", BigInt(account)).limit(PUSH_LIMITS.tablesPerAccount);
    await this.db
      .deleteFrom("push_tables")
      .where("account", "=", BigInt(account))
      .where("leaf", "not in", kept)
      .execute();
  }

  /** Raises the priority of a table that has started since it was first watched. */
  async markRunning(leaf: number): Promise<void> {
    await this.db
      .updateTable("push_tables")
      .set({ is_running: 1n })
      .where("leaf", "=", BigInt(leaf))
      .where("is_running", "=", 0n)
      .execute();
  }

  async unwatch(leaf: number): Promise<void> {
    await this.db.deleteFrom("push_tables").where("leaf", "=", BigInt(leaf)).execute();
  }

  /** Returns the leaf indexes of up to `limit` watched tables, in order of priority. */
  async watched(limit: number): Promise<number[]> {
    return (await this.tablesByPriority().limit(limit).execute()).map(({ leaf }) => Number(leaf));
  }

  /** Running tables come first, and then larger wagers, because those cost an attacker the most. */
  private tablesByPriority() {
    return this.db
      .selectFrom("push_tables")
      .select("leaf")
      .groupBy("leaf")
      .orderBy(sql`max(is_running)`, "desc")
      .orderBy(sql`max(wager)`, "desc")
      .orderBy(sql`min(expires_at)`);
  }

  /** Records a notification as sent. Of all callers with the same `id`, it returns true to exactly one. */
  async claim(id: string, expiresAt: number): Promise<boolean> {
    const claimed = await this.db
      .insertInto("push_sent")
      .values({ id, expires_at: BigInt(expiresAt) })
      .onConflict((conflict) => conflict.doNothing())
      .returning("id")
      .execute();
    return claimed.length > 0;
  }

  /** Makes the next sweep forget that a notification was sent, so that it can be claimed again. */
  async release(id: string): Promise<void> {
    await this.db.updateTable("push_sent").set({ expires_at: 0n }).where("id", "=", id).execute();
  }

  /** Returns one of the owners who have an expired subscription. */
  async expiredOwner(now: number): Promise<string | undefined> {
    const expired = this.db.selectFrom("push_subscriptions").where("expires_at", "<=", BigInt(now));
    const row = await expired.select("owner").limit(1).executeTakeFirst();
    return row?.owner;
  }

  /** Renews an owner's subscriptions that expire by `now`, or deletes them. */
  async settleExpired(owner: string, now: number, isRenewed: boolean): Promise<void> {
    const isExpired = sql<boolean>`owner = ${owner} and expires_at <= ${BigInt(now)}`;
    const renewed = { expires_at: BigInt(now + PUSH_LIMITS.subscriptionSeconds) };
    if (isRenewed) await this.db.updateTable("push_subscriptions").set(renewed).where(isExpired).execute();
    else await this.db.deleteFrom("push_subscriptions").where(isExpired).execute();
  }

  /**
   * Deletes expired rows. If there are still too many subscriptions, it deletes those that were renewed longest ago, so
   * that a full table never turns away an active player.
   */
  async sweep(now: number): Promise<void> {
    for (const table of ["push_subscriptions", "push_tables", "push_sent"] as const) {
      await this.db.deleteFrom(table).where("expires_at", "<=", BigInt(now)).execute();
    }
    await sql`delete from push_subscriptions where expires_at <= (
      select expires_at from push_subscriptions order by expires_at desc limit 1 offset ${sql.lit(PUSH_LIMITS.total)})`.execute(
      this.db,
    );
  }
}
