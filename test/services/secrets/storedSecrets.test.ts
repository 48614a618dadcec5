import { generateKeyPairSync } from "node:crypto";
import { join } from "node:path";
import { expect } from "chai";
import { sql } from "kysely";
import { migrate, type StoreSchema } from "../../../runtime/sql/migrate";
import { openEngine } from "../../../runtime/sql/openEngine";
import type { SqlEngine, StoreLocation } from "../../../runtime/sql/sqlEngine";
import { BOTS_SCHEMA, BotTables, openBotTables, type BotsDatabase } from "../../../services/bots/botTables";
import { IDENTITY_SCHEMA, type IdentityTables } from "../../../services/identity/records";
import { openSecrets } from "../../../services/identity/secrets";
import { PUSH_SCHEMA, PushStore, type PushTables } from "../../../services/push/pushStore";
import type { SecretBox } from "../../../services/secrets/secretBox";
import { codeOf } from "../../support/expectError";
import { startPostgres, type LocalPostgres } from "../../support/store/postgres";
import { newSecretBox } from "../../support/store/secretBox";
import { temporaryFolder } from "../../support/temporaryFolder";

const NEW_KEYS = { publicKey: "new public key", privateKey: "new private key" };
/** More than one statement encrypts. */
const SUBSCRIPTIONS = 260;

/** Returns a schema as 3.0.0 had it. */
const released = (schema: StoreSchema): StoreSchema => ({
  ...schema,
  migrations: schema.migrations.slice(
    0,
    schema.migrations.findIndex(({ name }) => name === "encrypted secrets"),
  ),
});

describe("SecretBox", () => {
  it("throws CONFIG_INVALID for another key, another column, and a changed or unencrypted value", async () => {
    const box = newSecretBox();
    const stored = box.encrypt("a.b", "sécret");
    expect(box.decrypt("a.b", stored)).to.equal("sécret");
    expect(box.encrypt("a.b", "sécret")).not.to.equal(stored);
    const attempts = [
      async () => newSecretBox().decrypt("a.b", stored),
      async () => box.decrypt("a.c", stored),
      async () => box.decrypt("a.b", stored.slice(0, -2)),
      async () => box.decrypt("a.b", "plain"),
    ];
    for (const attempt of attempts) expect(await codeOf(attempt())).to.equal("CONFIG_INVALID");
  });
});

for (const kind of ["SQLite", "PostgreSQL"]) {
  describe(`The secrets that 3.0.0 left in a ${kind} database`, () => {
    const engines: { close(): Promise<void> }[] = [];
    let server: LocalPostgres | undefined;
    let at: StoreLocation;
    let box: SecretBox;

    function open<Tables>(): SqlEngine<Tables> {
      const engine = openEngine<Tables>(at, () => undefined);
      engines.push(engine);
      return engine;
    }
    async function dump<Tables>({ db }: SqlEngine<Tables>, table: string): Promise<string> {
      const { rows } = await sql<object>`select * from ${sql.id(table)}`.execute(db);
      return rows.flatMap(Object.values).join();
    }

    before(async () => {
      server = kind === "SQLite" ? undefined : await startPostgres();
      const sqlite = join(temporaryFolder("secrets-"), "all.sqlite");
      at = server === undefined ? { sqlite } : { postgres: await server.createDatabase("secrets") };
      box = newSecretBox();
    });
    after(async () => {
      for (const engine of engines) await engine.close();
      await server?.stop();
    });

    it("get one new RSA key if two processes start at once, and keep the HMAC key", async () => {
      const engine = open<IdentityTables>();
      await migrate(engine, released(IDENTITY_SCHEMA));
      const signing = generateKeyPairSync("rsa", { modulusLength: 1_024 }).privateKey.export({ format: "jwk" });
      const mac = "ab".repeat(32);
      const row = { id: 1n, secrets: JSON.stringify({ mac, signing }) };
      await engine.db.insertInto("identity_secrets").values(row).execute();

      const [first, second] = await Promise.all([openSecrets(engine, box), openSecrets(engine, box)]);
      expect(first.mac).to.equal(mac);
      expect(first.signing.n).not.to.equal(signing.n);
      expect([second, await openSecrets(engine, box)]).to.deep.equal([first, first]);
      const stored = await dump(engine, "identity_secrets");
      for (const secret of [mac, signing.d, first.signing.d]) expect(stored).not.to.contain(secret);

      expect(await codeOf(migrate(engine, released(IDENTITY_SCHEMA)))).to.equal("DATA_TOO_NEW");
      expect(await codeOf(openSecrets(engine, newSecretBox()))).to.equal("CONFIG_INVALID");
      expect(await dump(engine, "identity_secrets")).to.equal(stored);
    });

    it("keep the push key and every subscription, and hide both old and new ones", async () => {
      const engine = open<PushTables>();
      await migrate(engine, released(PUSH_SCHEMA));
      const key = { id: 1n, public_key: "public key", private_key: "private key" };
      await engine.db.insertInto("push_keys").values(key).execute();
      const rows = Array.from({ length: SUBSCRIPTIONS }, (_, number) => ({
        endpoint: `https://push.example/${number}`,
        owner: "0xada",
        account: 1n,
        signer: "0xkey",
        p256dh: "point",
        auth: `auth ${number}`,
        expires_at: 1n,
      }));
      await engine.db.insertInto("push_subscriptions").values(rows).execute();

      const [store] = await Promise.all([PushStore.open(engine, NEW_KEYS, box), PushStore.open(engine, NEW_KEYS, box)]);
      expect(store.keys).to.deep.equal({ publicKey: key.public_key, privateKey: key.private_key });
      const found = (await store.subscriptionsOf("0xada")).map(
        ({ target }) => `${target.endpoint} ${target.keys.auth}`,
      );
      expect(found).to.have.members(rows.map(({ endpoint, auth }) => `${endpoint} ${auth}`));
      const target = { endpoint: "https://push.example/new", keys: { p256dh: "point", auth: "auth of Bob" } };
      await store.subscribe({ owner: "0xbob", account: 2, signer: "0xkey" }, target, 0);
      expect(await dump(engine, "push_keys")).not.to.contain("private key");
      expect(await dump(engine, "push_subscriptions")).not.to.contain("auth ");
      expect(await codeOf(PushStore.open(engine, NEW_KEYS, newSecretBox()))).to.equal("CONFIG_INVALID");
    });

    it("let the bots finish their games, and hide both old and new rolls", async () => {
      const engine = open<BotsDatabase>();
      await migrate(engine, released(BOTS_SCHEMA));
      await sql`insert into bot_tables values
        ('7', 1, 1, '', '', '', 'old', 0, 9000000000000000, '{"seat":"old roll"}', 0, 0, 0)`.execute(engine.db);

      await openBotTables(engine, "0xb0", "bots.key", box);
      expect(await dump(engine, "bot_tables")).not.to.contain("old roll");
      const tables = new BotTables(engine, 40, box);
      await tables.claim();
      await (await tables.storeOf("7")).put("next", "new roll");
      const store = await tables.storeOf("7");
      expect([await store.get("seat"), await store.get("next")]).to.deep.equal(["old roll", "new roll"]);
      expect(await dump(engine, "bot_tables")).not.to.contain("new roll");
    });
  });
}
