import { generateKeyPair, randomBytes, type webcrypto } from "node:crypto";
import { promisify } from "node:util";
import { migrate } from "../../runtime/sql/migrate";
import type { SqlEngine } from "../../runtime/sql/sqlEngine";
import { isEncrypted, type SecretBox } from "../secrets/secretBox";
import { hashStoredTokens } from "./bearerTokens";
import { IDENTITY_SCHEMA, type IdentityDb, type IdentityTables } from "./records";

const COLUMN = "identity_secrets.secrets";

export interface Secrets {
  /** Key of all HMACs, in hex. */
  readonly mac: string;
  /** RSA key that signs ID tokens. */
  readonly signing: webcrypto.JsonWebKey;
}

/**
 * Migrates the tables, and creates the secrets if they do not exist. Processes that do this concurrently all get the
 * same secrets.
 * @throws CONFIG_INVALID if the secrets were encrypted with another key.
 */
export async function openSecrets(engine: SqlEngine<IdentityTables>, box: SecretBox): Promise<Secrets> {
  await migrate(engine, IDENTITY_SCHEMA);
  const stored = engine.db.selectFrom("identity_secrets").select("secrets");
  const found = await stored.executeTakeFirst();
  if (found === undefined) {
    const secrets = await withNewSigningKey(randomBytes(32).toString("hex"), box);
    const adding = engine.db.insertInto("identity_secrets").values({ id: 1n, secrets });
    await adding.onConflict((conflict) => conflict.doNothing()).execute();
  } else if (!isEncrypted(found.secrets)) await replacePlainSecrets(engine.db, found.secrets, box);
  return JSON.parse(box.decrypt(COLUMN, (await stored.executeTakeFirstOrThrow()).secrets)) as Secrets;
}

export const encryptSecrets = (secrets: Secrets, box: SecretBox): string =>
  box.encrypt(COLUMN, JSON.stringify(secrets));

/** Returns the encrypted secrets. */
async function withNewSigningKey(mac: string, box: SecretBox): Promise<string> {
  const { privateKey } = await promisify(generateKeyPair)("rsa", { modulusLength: 2_048 });
  return encryptSecrets({ mac, signing: privateKey.export({ format: "jwk" }) }, box);
}

/**
 * Encrypts the secrets of 3.0.0. The RSA key is replaced, because any earlier copy of the database could forge logins
 * with it. The HMAC key stays, because linked accounts are stored under their HMACs.
 */
async function replacePlainSecrets(db: IdentityDb, plain: string, box: SecretBox): Promise<void> {
  const secrets = await withNewSigningKey((JSON.parse(plain) as Secrets).mac, box);
  await db.transaction().execute(async (tx) => {
    const update = tx.updateTable("identity_secrets").set({ secrets }).where("secrets", "=", plain);
    const isFirst = (await update.returning("id").execute()).length > 0;
    if (isFirst) await hashStoredTokens(tx);
  });
}
