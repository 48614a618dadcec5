import { createCipheriv, createDecipheriv, hkdfSync, randomBytes } from "node:crypto";
import { configError } from "../../runtime/config/settings";
import { documentLink } from "../../runtime/hints";
import { loadSecret } from "../../runtime/http/tokens";

const CIPHER = "aes-256-gcm";
const KEY_BYTES = 32;
const NONCE_BYTES = 12;
const TAG_BYTES = 16;
const KEY_LABEL = "cos-gamenet/database-secrets/1";

/** Starts every encrypted value. No value that 3.0.0 stored in plain text starts like this. */
export const ENCRYPTED = "encrypted:1:";

export const isEncrypted = (stored: string): boolean => stored.startsWith(ENCRYPTED);

/**
 * Encrypts the secrets that services keep in a database, so that a copy of the database does not reveal them. Its key is
 * derived from the key server's key, which all web machines have and the reverse proxy does not.
 */
export class SecretBox {
  readonly #key: Buffer;

  /** Creates the key file if it does not exist. Throws CONFIG_INVALID if it is malformed. */
  constructor(private readonly keyFile: string) {
    const secret = Buffer.from(loadSecret("nostr.keyFile", keyFile), "hex");
    this.#key = Buffer.from(hkdfSync("sha256", secret, "", KEY_LABEL, KEY_BYTES));
  }

  /** @param column Names where the value is stored. It cannot be decrypted under another name. */
  encrypt(column: string, text: string): string {
    const nonce = randomBytes(NONCE_BYTES);
    const cipher = createCipheriv(CIPHER, this.#key, nonce).setAAD(Buffer.from(column));
    const body = Buffer.concat([cipher.update(text, "utf8"), cipher.final()]);
    return ENCRYPTED + Buffer.concat([nonce, cipher.getAuthTag(), body]).toString("base64url");
  }

  /** Throws CONFIG_INVALID if the value was encrypted with another key or for another column, or has been changed. */
  decrypt(column: string, stored: string): string {
    try {
      const bytes = Buffer.from(stored.slice(ENCRYPTED.length), "base64url");
      const decipher = createDecipheriv(CIPHER, this.#key, bytes.subarray(0, NONCE_BYTES), {
        authTagLength: TAG_BYTES,
      });
      decipher.setAAD(Buffer.from(column));
      decipher.setAuthTag(bytes.subarray(NONCE_BYTES, NONCE_BYTES + TAG_BYTES));
      return Buffer.concat([decipher.update(bytes.subarray(NONCE_BYTES + TAG_BYTES)), decipher.final()]).toString();
    } catch (error) {
      const guide = documentLink("docs/guides/operate/maintenance.md#if-the-key-servers-key-is-lost");
      throw configError(
        [
          `nostr.keyFile: ${this.keyFile} does not decrypt ${column} in the database. Keep this file under another ` +
            "name, because it may unlock private files. Then copy the one from another machine of the site or from a " +
            `backup, and restart the site. If it is lost, see ${guide}.`,
        ],
        error,
      );
    }
  }
}
