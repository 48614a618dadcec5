import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect } from "chai";
import { id } from "ethers";
import { changePassword, stalePasswordFiles } from "../../../runtime/config/changePassword";
import { loadPrivateKey, writeKeystore, type KeystoreSource } from "../../../runtime/config/keystore";
import { nodeFileSystem, type FileSystem } from "../../../sdk/store/fileSystem";
import { codeOf } from "../../support/expectError";
import { releasedPassword, secretFile, utf16 } from "../../support/savedSecrets";

const KEY = id("a key");
const SILENT = { prompt: undefined, warn: () => undefined };
const meant = async (): Promise<string> => "meant";

describe("changePassword", () => {
  let source: KeystoreSource;
  let original: string;

  beforeEach(async () => {
    const passwordFile = secretFile(utf16("meant\r\n"));
    source = { keystore: join(dirname(passwordFile), "key.json"), passwordFile };
    await writeKeystore(source.keystore, KEY, releasedPassword(passwordFile), { light: true });
    original = readFileSync(source.keystore, "utf8");
  });

  it("makes the new password open the keystore, and keeps a copy of the old file", async () => {
    const { copy } = await changePassword(source, meant, SILENT);
    expect(await loadPrivateKey({ ...source, passwordFile: undefined }, { ...SILENT, prompt: meant })).to.equal(KEY);
    expect(readFileSync(copy, "utf8")).to.equal(original);
  });

  it("finds the password files that still have the old password", async () => {
    const beside = join(dirname(source.keystore), "key.password");
    writeFileSync(beside, "older");
    await changePassword(source, meant, SILENT);
    expect(await stalePasswordFiles(source.keystore, [source.passwordFile, undefined])).to.deep.equal([beside]);
  });

  it("changes nothing if the old password is wrong, the new one is empty, or the new file is cut off", async () => {
    const cutting: FileSystem = { ...nodeFileSystem, writeFile: (path) => nodeFileSystem.writeFile(path, "{") };
    for (const attempt of [
      () => changePassword({ ...source, passwordFile: secretFile("wrong") }, meant, SILENT),
      () => changePassword(source, async () => "", SILENT),
      () => changePassword(source, meant, SILENT, cutting),
    ]) {
      expect(await codeOf(attempt())).to.equal("KEYSTORE_INVALID");
      expect(readFileSync(source.keystore, "utf8")).to.equal(original);
      expect(readdirSync(dirname(source.keystore))).to.have.members(["key.json", "secret"]);
    }
  });
});
