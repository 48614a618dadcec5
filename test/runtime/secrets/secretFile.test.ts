import { createPrivateKey, generateKeyPairSync } from "node:crypto";
import { dirname } from "node:path";
import { expect } from "chai";
import { id } from "ethers";
import { readImportedKey } from "../../../relayer/app/importedKey";
import { findKeys } from "../../../runtime/backup/keyFiles";
import { loadTokenSecret } from "../../../runtime/http/tokens";
import { readPemFile, readSecretFile } from "../../../runtime/secrets/secretFile";
import { keyOf } from "../../../sdk/command/studio";
import { loadKeyServerKey } from "../../../services/nostr/keyServer";
import { failure } from "../../support/expectError";
import { savedForms, secretFile } from "../../support/savedSecrets";

const KEY = id("a key");
const DIGITS = KEY.slice(2);
const KEY_FORMS = [...savedForms(DIGITS), `${KEY} \r\n`, DIGITS.toUpperCase(), `\u200b${DIGITS}`];

describe("a file with a secret", () => {
  it("gives the same token however it is saved", () => {
    for (const bytes of savedForms("aB+/c")) expect(readSecretFile(secretFile(bytes))).to.equal("aB+/c");
  });

  it("is refused if it is empty, has two lines or does not decode", () => {
    for (const [content, code] of [
      ["\n", "EMPTY"],
      ["one\rtwo", "NOT_A_KEY"],
      [Buffer.from("é", "latin1"), "UNDECODED"],
    ] as const) {
      expect(() => readSecretFile(secretFile(content)))
        .to.throw()
        .with.property("code", code);
    }
  });

  it("gives the same key to every reader, with or without 0x, and is found by a backup", async () => {
    for (const content of KEY_FORMS) {
      const path = secretFile(content, "studio.key");
      const folder = dirname(path);
      expect(await readImportedKey(path, undefined)).to.equal(KEY);
      expect(keyOf(folder, () => undefined, false)).to.equal(KEY);
      expect(loadTokenSecret(path)).to.equal(DIGITS);
      expect(Buffer.from(loadKeyServerKey(path)).toString("hex")).to.equal(DIGITS);
      expect(findKeys({ folder, data: undefined, keystores: [] }, new Set()).files).to.deep.equal([path]);
    }
  });

  it("is not needed for a key that is typed, and a wrong key is not quoted", async () => {
    expect(await readImportedKey(undefined, async () => ` ${DIGITS}`)).to.equal(KEY);
    const { message } = await failure(readImportedKey(undefined, async () => DIGITS.slice(1)));
    expect(message).to.contain("63").and.not.contain(DIGITS.slice(1));
  });

  describe("in PEM format", () => {
    const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
    const pem = String(privateKey.export({ type: "pkcs8", format: "pem" }));

    it("gives the same text however it is saved, indented or concatenated", () => {
      for (const content of [...savedForms(pem), pem.replaceAll("\n", " \n\n  ")]) {
        expect(readPemFile(secretFile(content))).to.equal(pem);
      }
      expect(readPemFile(secretFile(`\ufeff${pem}\ufeff${pem}`))).to.equal(pem + pem);
    });

    it("keeps the blank line that a key with traditional encryption needs", () => {
      const encrypted = privateKey.export({ type: "sec1", format: "pem", cipher: "aes-128-cbc", passphrase: "word" });
      const key = readPemFile(secretFile(encrypted));
      expect(createPrivateKey({ key, passphrase: "word" }).equals(privateKey)).to.equal(true);
    });

    it("is refused if it is in DER format instead", () => {
      expect(() => readPemFile(secretFile(privateKey.export({ type: "pkcs8", format: "der" })))).to.throw(/PEM/);
    });
  });
});
