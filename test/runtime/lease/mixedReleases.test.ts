import { randomUUID } from "node:crypto";
import { expect } from "chai";
import { PostgresLogStore } from "../../../relayer/layer2/sequencer/storage/postgres/postgresLogStore";
import { Store } from "../../../relayer/store/store";
import { openEngine } from "../../../runtime/sql/openEngine";
import { BotTables, openBotTables, type BotsDatabase } from "../../../services/bots/botTables";
import type { SecretBox } from "../../../services/secrets/secretBox";
import { withLogDatabase } from "../../support/layer2/bothLogs";
import { PausableClock, beginSession, sql } from "../../support/layer2/logSessions";
import { newSecretBox } from "../../support/store/secretBox";

/** A process that competes for one lease. */
interface Rival {
  take(): Promise<boolean>;
  /** Resolves to true if the store accepts a write under this process's lease. */
  write(): Promise<boolean>;
  release(): Promise<unknown>;
}

interface Rivals {
  readonly released: Rival;
  readonly current: Rival;
  expire(): Promise<unknown>;
}

const ROUNDS = 5;
const UNIX_NOW = "(extract(epoch from clock_timestamp()) * 1000)::bigint";

const succeeds = (write: Promise<unknown>): Promise<boolean> =>
  write.then(
    () => true,
    () => false,
  );

/** A process of 3.0.0, which has that release's conditions and assignments. In them, $1 is the row's key. */
function releasedRival(url: string, key: string, texts: Readonly<Record<keyof Rival, string>>): Rival {
  const changesRow = async (text: string): Promise<boolean> => (await sql(url, `${text} returning 1`, key)).length > 0;
  return {
    take: () => changesRow(texts.take),
    write: () => changesRow(texts.write),
    release: () => changesRow(texts.release),
  };
}

describe("A process of 3.0.0 and a current one that share a lease", () => {
  const database = withLogDatabase();
  const cleanups: (() => unknown)[] = [];
  let box: SecretBox | undefined;

  afterEach(async () => {
    for (const cleanup of cleanups.splice(0).toReversed()) await cleanup();
  });

  async function sequencers(): Promise<Rivals> {
    const { url } = database;
    const scope = randomUUID();
    const store = new PostgresLogStore(url, scope, new PausableClock().pause());
    const { session } = await beginSession(store);
    const close = async (): Promise<void> => {
      await session.close();
      await store.close();
    };
    cleanups.push(close);
    await sql(url, "insert into sequencer_leases (scope) values ($1)", scope);
    const released = releasedRival(url, scope, {
      take: `update sequencer_leases set holder = 'old', term = case when holder = 'old' then term else term + 1 end,
        expires_at = clock_timestamp() + interval '5 seconds' where scope = $1 and (holder is null or holder = 'old'
        or expires_at not between clock_timestamp() and clock_timestamp() + interval '10 seconds')`,
      write: "update sequencer_leases set term = term where scope = $1 and holder = 'old'",
      release: "update sequencer_leases set holder = null, expires_at = null where scope = $1 and holder = 'old'",
    });
    const loan = { name: "loan", lender: "0x1", to: "0x2", shareBps: 1, until: 2, size: 1 };
    const current = {
      take: () => session.acquire(),
      write: () => succeeds(session.loans.put(loan)),
      release: () => session.close(),
    };
    const expire = () => sql(url, "update sequencer_leases set expires_at = now() where scope = $1", scope);
    return { released, current, expire };
  }

  async function senders(): Promise<Rivals> {
    const { url } = database;
    const account = { chainId: 56n, sender: `0x${randomUUID().replaceAll("-", "").padEnd(40, "0")}` };
    const store = await Store.open({ postgres: url });
    cleanups.push(() => store.close());
    const terms = { milliseconds: 5_000, overrule: false };
    let lease = { ...account, holder: "new", term: 0n };
    const call = { ...account, to: account.sender, data: "0x", gasLimit: 1n, createdAt: 1 };
    // This adds the account's row.
    await store.transactions.reserve({ ...call, key: "first" }, 0n);
    const released = releasedRival(url, account.sender, {
      take: `update accounts set holder = 'old', term = term + 1, expires_at = ${UNIX_NOW} + 5000 where sender = $1
        and (holder is null or holder = 'old' or expires_at - ${UNIX_NOW} not between 1 and 5000)`,
      write: "update accounts set term = term where sender = $1 and holder = 'old'",
      release: "update accounts set holder = null, expires_at = null where sender = $1 and holder = 'old'",
    });
    const current = {
      async take(): Promise<boolean> {
        const taken = await store.leases.take(account, { holder: "new", roles: "deliverer" }, terms);
        if ("term" in taken) lease = taken;
        return "term" in taken;
      },
      write: () => succeeds(store.leases.transactions(lease).reserve({ ...call, key: randomUUID() }, 0n)),
      release: () => store.leases.release(lease),
    };
    const expire = () => sql(url, "update accounts set expires_at = 0 where sender = $1", account.sender);
    return { released, current, expire };
  }

  async function bots(): Promise<Rivals> {
    const { url } = database;
    const engine = openEngine<BotsDatabase>({ postgres: url }, () => undefined);
    cleanups.push(() => engine.close());
    box ??= newSecretBox();
    await openBotTables(engine, "0xb0", "bots.key", box);
    await sql(url, "delete from bot_tables");
    const tables = new BotTables(engine, 40, box);
    await tables.add({ opening: "1", leaf: 1n, weight: 1n, client: "a", address: "a", ip: "a" });
    const secrets = await tables.storeOf("1");
    await tables.release();
    const released = releasedRival(url, "1", {
      take: `update bot_tables set runner = 'old', lease_until = ${UNIX_NOW} + 10000
        where opening = $1 and (runner = 'old' or lease_until <= ${UNIX_NOW})`,
      write: "update bot_tables set saved = saved where opening = $1 and runner = 'old'",
      release: "update bot_tables set lease_until = 0 where opening = $1 and runner = 'old'",
    });
    const current = {
      take: async () => (await tables.claim()).length > 0,
      write: () => succeeds(secrets.put("seat", "secret")),
      release: () => tables.release(),
    };
    return { released, current, expire: () => sql(url, "update bot_tables set lease_until = 0") };
  }

  for (const [name, start] of Object.entries({ sequencers, senders, bots })) {
    it(`grant it to exactly one of two ${name} that ask at the same time`, async () => {
      for (let round = 0; round < ROUNDS; round++) {
        const { released, current } = await start();
        const taken = await Promise.all([released.take(), current.take()]);
        expect(taken).to.have.members([true, false]);
        expect([await released.write(), await current.write()]).to.deep.equal(taken);
      }
    });

    for (const [first, second] of [
      ["released", "current"],
      ["current", "released"],
    ] as const) {
      for (const end of ["expiry", "release"]) {
        it(`pass it from the ${first} ${name} to the ${second} ones only after its ${end}, and reject the former holder's writes`, async () => {
          const rivals = await start();
          expect([await rivals[first].take(), await rivals[second].take()]).to.deep.equal([true, false]);
          expect(await rivals[first].write()).to.equal(true);
          await (end === "expiry" ? rivals.expire() : rivals[first].release());
          expect(await rivals[second].take()).to.equal(true);
          expect([await rivals[first].write(), await rivals[second].write()]).to.deep.equal([false, true]);
        });
      }
    }
  }
});
