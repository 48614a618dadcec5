import { writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect } from "chai";
import { id } from "ethers";
import { withBackupPassword } from "../../../runtime/backup/backupPassword";
import { checkBackup } from "../../../runtime/backup/restoreBackup";
import { loadPrivateKey, writeKeystore } from "../../../runtime/config/keystore";
import { readPasswordFile } from "../../../runtime/secrets/passwordFile";
import { BACKUP, backUp } from "../../support/backups";
import { failure } from "../../support/expectError";
import { releasedPassword, savedForms, secretFile } from "../../support/savedSecrets";

const KEY = id("a key");
const PASSWORD = "the pässword that was meant";
const WINDOWS_1252 = Buffer.from(PASSWORD, "latin1");
const DECODABLE = [...savedForms(PASSWORD), `${PASSWORD} \r\n`, `${PASSWORD}\na note\n`];

/** Each encrypts something with a password, opens it with a password file, and returns the warnings. */
const ROUND_TRIPS = {
  async keystore(password: string, passwordFile: string): Promise<readonly string[]> {
    const warnings: string[] = [];
    const keystore = join(dirname(passwordFile), "key.json");
    await writeKeystore(keystore, KEY, password, { light: true });
    const warn = (message: string): void => void warnings.push(message);
    expect(await loadPrivateKey({ keystore, passwordFile }, { prompt: undefined, warn })).to.equal(KEY);
    return warnings;
  },
  async backup(password: string, passwordFile: string): Promise<readonly string[]> {
    const warnings: string[] = [];
    const config = join(dirname(passwordFile), "relayer.yaml");
    writeFileSync(config, "operator: one\n");
    const backup = await backUp({ program: "relayer", config, items: [], notes: [] }, { password });
    const lines = await withBackupPassword(
      readPasswordFile(passwordFile, "BACKUP_PASSWORD_INVALID"),
      "relayer",
      (message) => warnings.push(message),
      (tried) => checkBackup(backup, { ...BACKUP, program: "relayer", config, password: tried }),
    );
    expect(lines[0]).to.contain("Verified");
    return warnings;
  },
};

for (const [kind, roundTrip] of Object.entries(ROUND_TRIPS)) {
  describe(`the password file of a ${kind}`, () => {
    it("opens, with a warning, what release 3.0.0 encrypted with its misreading of the file", async () => {
      for (const content of [...DECODABLE, WINDOWS_1252, Buffer.from(PASSWORD, "utf16le")]) {
        const file = secretFile(content);
        expect(await roundTrip(releasedPassword(file), file)).to.have.length(1);
      }
    });

    it("opens, without a warning, what was encrypted with the typed password", async () => {
      for (const content of DECODABLE) expect(await roundTrip(PASSWORD, secretFile(content))).to.deep.equal([]);
    });

    it("is named with its cause if it does not decode and opens nothing", async () => {
      const file = secretFile(WINDOWS_1252);
      const { message } = await failure(roundTrip(PASSWORD, file));
      expect(message).to.contain(`${file}, line 1`).and.contain("save this file as UTF-8");
    });
  });
}
