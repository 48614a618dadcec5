import { randomBytes } from "node:crypto";
import { sql, type Kysely } from "kysely";
import { LRUCache } from "lru-cache";
import type { DailyScore, Leaderboard, PublishedRun } from "../../../protocol/api/daily";
import { firstIdOf, type HostedGame } from "../../../protocol/api/hostedGames";
import { migrate, type StoreSchema } from "../../../runtime/sql/migrate";
import type { SqlEngine } from "../../../runtime/sql/sqlEngine";
import { listedOf } from "./places";

export const RETAINED_DAYS = 30;
const MAX_RUNS = 100_000;
const TOP_SCORES = 25;

/** A player's best run of one game on one day. */
interface RunRow {
  game: bigint;
  day: bigint;
  owner: string;
  score: bigint;
  /** The ID of the game's first version, or of this version if the indexer was unavailable. */
  first_game: bigint;
  /** The streak that was known when the run was stored. It carries a streak beyond the days that are retained. */
  streak: bigint;
  /** When the submission arrived, in Unix milliseconds. */
  submitted_at: bigint;
  /** The IP address, or IPv6 prefix, whose share of the database the run counts against. */
  address: string;
  signer: string;
  signature: string;
  log: string;
  /** Equal for identical runs. See `fingerprintOf`. */
  fingerprint: string;
}

export interface RunTables {
  daily_seeds: { day: bigint; seed: string };
  daily_runs: RunRow;
}

export const RUNS_SCHEMA: StoreSchema = {
  title: "The database of daily challenges",
  versionTable: "daily_schema_version",
  migrations: [
    {
      name: "1.0",
      statements: [
        "create table if not exists daily_seeds (day bigint primary key, seed text not null)",
        `create table if not exists daily_runs (game bigint not null, day bigint not null, owner text not null,
          score bigint not null, first_game bigint not null, streak bigint not null, submitted_at bigint not null,
          address text not null, signer text not null, signature text not null, log text not null,
          primary key (game, day, owner))`,
        "create index if not exists daily_runs_rank on daily_runs (game, day, score desc, submitted_at)",
        "create index if not exists daily_runs_streak on daily_runs (owner, first_game, day)",
        "create index if not exists daily_runs_day on daily_runs (day)",
        "create index if not exists daily_runs_address on daily_runs (address, day desc, game, owner)",
      ],
    },
    {
      name: "fingerprints",
      statements: [
        "alter table daily_runs add column fingerprint text not null default ''",
        // Earlier runs are not replayed again, so each of them counts as unique.
        "update daily_runs set fingerprint = owner",
        "drop index daily_runs_rank",
        "create index daily_runs_rank on daily_runs (game, day, score desc, submitted_at, owner, address, fingerprint)",
      ],
    },
  ],
};

type Game = Pick<HostedGame, "id" | "versions">;

/** A run that has been replayed. */
type NewRun = Omit<PublishedRun, "seed"> & Pick<RunRow, "fingerprint">;

/** The runs of one game and day that have a place, best first. */
interface Standings {
  /** Changes whenever a run of that day is added, improved or deleted. */
  readonly version: string;
  readonly players: number;
  readonly listed: readonly Pick<DailyScore, "owner" | "score">[];
}

/** Stores each day's seed, and each player's best run of that day. Any number of processes can share the database. */
export class RunStore {
  private migrated: Promise<unknown> | undefined;
  private readonly cache = new LRUCache<string, Standings>({
    maxSize: MAX_RUNS,
    sizeCalculation: ({ listed }) => 1 + listed.length,
  });

  constructor(
    private readonly engine: SqlEngine<RunTables>,
    private readonly maxRuns = MAX_RUNS,
  ) {}

  async seedOf(day: number): Promise<string | undefined> {
    const seeds = (await this.db()).selectFrom("daily_seeds").select("seed");
    return (await seeds.where("day", "=", BigInt(day)).executeTakeFirst())?.seed;
  }

  /** Returns today's seed. It is drawn on the day's first request, so that nobody can practice in advance. */
  async drawSeed(today: number): Promise<string> {
    const known = await this.seedOf(today);
    if (known !== undefined) return known;
    const drawn = { day: BigInt(today), seed: `0x${randomBytes(32).toString("hex")}` };
    // The update changes nothing. It makes the statement return the seed of a process that was faster.
    const { seed } = await (
      await this.db()
    )
      .insertInto("daily_seeds")
      .values(drawn)
      .onConflict((conflict) => conflict.column("day").doUpdateSet({ day: drawn.day }))
      .returning("seed")
      .executeTakeFirstOrThrow();
    return seed;
  }

  /** Stores a run that has been replayed, unless the player already has a score of that day that is at least as high. */
  async add(game: Game, run: NewRun, address: string, arrivedAtMs: number): Promise<void> {
    const { day, owner, signer, signature, log, fingerprint } = run;
    const best = {
      score: BigInt(run.score),
      submitted_at: BigInt(arrivedAtMs),
      address,
      signer,
      signature,
      log,
      fingerprint,
    };
    const streak = BigInt(1 + (await this.streakOn(game, owner, day - 1)));
    await (
      await this.db()
    )
      .insertInto("daily_runs")
      .values({ ...best, game: BigInt(game.id), first_game: BigInt(firstIdOf(game)), day: BigInt(day), owner, streak })
      .onConflict((conflict) =>
        conflict.columns(["game", "day", "owner"]).doUpdateSet(best).where("daily_runs.score", "<", best.score),
      )
      .execute();
  }

  /** Returns a day's scores, including those of `owner` if given. It never reads a log. */
  async scores(game: Game, day: number, owner?: string): Promise<Omit<Leaderboard, "day" | "today" | "seed">> {
    const { players, listed } = await this.standings(game.id, day);
    const rankOf = (score: number): number => 1 + listed.filter((other) => other.score > score).length;
    const top = listed.slice(0, TOP_SCORES).map((run, _at, best): DailyScore => ({
      ...run,
      rank: 1 + best.findIndex(({ score }) => score === run.score),
    }));
    const board = { players, top, ...(listed.length < players && { unlisted: players - listed.length }) };
    if (owner === undefined) return { ...board, streak: 0 };
    const scores = runsOf(await this.db(), game.id, day).select("score");
    const row = await scores.where("owner", "=", owner).executeTakeFirst();
    const isUnlisted = !listed.some((run) => run.owner === owner);
    const own = row && {
      owner,
      score: Number(row.score),
      rank: rankOf(Number(row.score)),
      ...(isUnlisted && { isUnlisted }),
    };
    const streak = (await this.streakOn(game, owner, day)) || (await this.streakOn(game, owner, day - 1));
    return { ...board, own, streak };
  }

  async find(gameId: number, day: number, owner: string): Promise<PublishedRun | undefined> {
    const runs = runsOf(await this.db(), gameId, day).select(["score", "signer", "signature", "log"]);
    const row = await runs.where("owner", "=", owner).executeTakeFirst();
    const seed = await this.seedOf(day);
    return row && seed !== undefined ? { ...row, day, owner, seed, score: Number(row.score) } : undefined;
  }

  /**
   * Deletes expired days. If the database is still too full, the IP addresses that have the most runs lose their oldest
   * ones, so that filling it does not push other players out.
   */
  async sweep(today: number): Promise<void> {
    const db = await this.db();
    for (const table of ["daily_runs", "daily_seeds"] as const) {
      await db
        .deleteFrom(table)
        .where("day", "<", BigInt(today - RETAINED_DAYS))
        .execute();
    }
    const counted = db.selectFrom("daily_runs").select((each) => each.fn.countAll<bigint>().as("count"));
    const excess = Number((await counted.executeTakeFirstOrThrow()).count) - this.maxRuns;
    if (excess <= 0) return;
    await sql`
      with ranked as (select game, day, owner,
        row_number() over (partition by address order by day desc, score desc) as of_address from daily_runs)
      delete from daily_runs where (game, day, owner) in
        (select game, day, owner from ranked order by of_address desc, day limit ${BigInt(excess)})`.execute(db);
  }

  /** Returns a day's standings. Its runs are read again only if they have changed, through this process or another. */
  private async standings(gameId: number, day: number): Promise<Standings> {
    const runs = runsOf(await this.db(), gameId, day);
    const summary = await runs
      .select(({ fn }) => [fn.countAll().as("count"), fn.sum("score").as("total"), fn.max("submitted_at").as("latest")])
      .executeTakeFirstOrThrow();
    const version = Object.values(summary).join();
    const key = `${gameId} ${day}`;
    const known = this.cache.get(key);
    if (known?.version === version) return known;
    const rows = await runs
      .select(["owner", "score", "address", "fingerprint"])
      .orderBy("score", "desc")
      .orderBy("submitted_at")
      .orderBy("owner")
      .execute();
    const listed = listedOf(rows).map(({ owner, score }) => ({ owner, score: Number(score) }));
    const standings = { version, players: rows.length, listed };
    if (rows.length > 0) this.cache.set(key, standings);
    return standings;
  }

  /**
   * Returns the length of the streak that ends on a day. A game's other versions may be unknown while the indexer is
   * unavailable, so a stored streak can be too short. Counting from every run of the consecutive days corrects that.
   */
  private async streakOn(game: Game, owner: string, day: number): Promise<number> {
    const versions = (game.versions ?? [game.id]).map(BigInt);
    const runs = await (
      await this.db()
    )
      .selectFrom("daily_runs")
      .select(["day", "streak"])
      .where("owner", "=", owner)
      .where((where) => where("first_game", "in", versions).or("game", "=", BigInt(game.id)))
      .where("day", "<=", BigInt(day))
      .orderBy("day", "desc")
      .execute();
    let streak = 0;
    for (const run of runs) {
      const daysAgo = day - Number(run.day);
      if (daysAgo > streak) break;
      streak = Math.max(streak, daysAgo + Number(run.streak));
    }
    return streak;
  }

  /** Migrates the database on first use, so that the web server also starts while the database is down. */
  private async db(): Promise<Kysely<RunTables>> {
    this.migrated ??= migrate(this.engine, RUNS_SCHEMA);
    await this.migrated.catch((error: unknown) => {
      this.migrated = undefined;
      throw error;
    });
    return this.engine.db;
  }
}

const runsOf = (db: Kysely<RunTables>, gameId: number, day: number) =>
  db.selectFrom("daily_runs").where((where) => where.and({ game: BigInt(gameId), day: BigInt(day) }));
