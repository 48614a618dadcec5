import { chmod, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "chai";
import { id } from "ethers";
import { loadPrivateKey, writeKeystore } from "../../../../../runtime/config/keystore";
import { temporaryFolder } from "../../../../support/temporaryFolder";

describe("loadPrivateKey", () => {
  it("warns if other users can read the keystore or its password file", async () => {
    const directory = temporaryFolder("relayer-keys-");
    const keystore = join(directory, "signer.json");
    const passwordFile = join(directory, "password");
    await writeFile(passwordFile, "correct horse\n");
    await writeKeystore(keystore, id("a key"), "correct horse", { light: true });
    await chmod(keystore, 0o644);
    await chmod(passwordFile, 0o640);
    const warned: unknown[] = [];
    await loadPrivateKey({ keystore, passwordFile }, { prompt: undefined, warn: (_, { path }) => warned.push(path) });
    expect(warned).to.deep.equal([keystore, passwordFile]);
  });
});
