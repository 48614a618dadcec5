import { spawnSync } from "node:child_process";
import { existsSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect } from "chai";
import { computeAddress, id } from "ethers";
import { loadPrivateKey, writeKeystore } from "../../../../runtime/config/keystore";
import { programUsage } from "../../../../runtime/hints";
import { builtProgram } from "../../../../tools/build/targets.cjs";
import { backUp } from "../../../support/backups";
import { releasedPassword, removeAddress, secretFile, utf16 } from "../../../support/savedSecrets";

const KEY = id("a key");
const PASSWORD = "the password that was meant";

describe("the relayer's commands with a password file from Windows PowerShell", () => {
  let passwordFile: string;
  let folder: string;
  let keystore: string;

  beforeEach(() => {
    passwordFile = secretFile(utf16(`${PASSWORD}\r\n`));
    folder = dirname(passwordFile);
    keystore = join(folder, "key.json");
  });

  /** Runs a command that must succeed, and returns its output. */
  async function relayer(...args: readonly string[]): Promise<string> {
    const program = await builtProgram("relayer");
    const { status, stdout, stderr } = spawnSync(process.execPath, [program, ...args], { encoding: "utf8" });
    expect(status, stderr).to.equal(0);
    return stdout + stderr;
  }

  const openTyped = (): Promise<string> =>
    loadPrivateKey({ keystore, passwordFile: undefined }, { prompt: async () => PASSWORD, warn: () => undefined });

  it("imports a key without 0x, so that the typed password opens it", async () => {
    const keyFile = secretFile(utf16(KEY.slice(2)));
    await relayer("keys", "import", keystore, "--light", "--key-file", keyFile, "--password-file", passwordFile);
    expect(await openTyped()).to.equal(KEY);
  });

  it("prints the address of a keystore that does not state it", async () => {
    await writeKeystore(keystore, KEY, PASSWORD, { light: true });
    removeAddress(keystore);
    expect(await relayer("keys", "address", keystore, "--password-file", passwordFile)).to.contain(computeAddress(KEY));
  });

  it("repairs a keystore of release 3.0.0 with the command in its warning", async () => {
    await writeKeystore(keystore, KEY, releasedPassword(passwordFile), { light: true });
    const warnings: string[] = [];
    const options = { prompt: undefined, warn: (message: string) => warnings.push(message) };
    await loadPrivateKey({ keystore, passwordFile }, options);
    const command = warnings.pop()?.split("`")[1] ?? "";
    const words = command.replace(`${programUsage("relayer")} `, "").match(/'[^']*'|\S+/g) ?? [];
    await relayer(...words.map((word) => word.replaceAll("'", "")));
    expect(await openTyped()).to.equal(KEY);
    expect(await loadPrivateKey({ keystore, passwordFile }, options)).to.equal(KEY);
    expect(warnings).to.deep.equal([]);
  });

  it("verifies and restores a backup of release 3.0.0, with a warning", async () => {
    const config = join(folder, "relayer.yaml");
    writeFileSync(config, "operator: one\n");
    const password = releasedPassword(passwordFile);
    const backup = await backUp({ program: "relayer", config, items: [], notes: [] }, { password });
    const restored = join(folder, "restored/relayer.yaml");
    for (const option of ["--check", "--local-only"]) {
      const output = await relayer("restore", backup, option, "--config", restored, "--password-file", passwordFile);
      expect(output).to.contain("backup new.backup");
    }
    expect(existsSync(restored)).to.equal(true);
  });
});
