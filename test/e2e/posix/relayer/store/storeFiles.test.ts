import { expect } from "chai";
import { execFile } from "node:child_process";
import { chmodSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { promisify } from "node:util";
import { Store } from "../../../../../relayer/store/store";
import { temporaryFolder } from "../../../../support/temporaryFolder";

/** A user without files; root may write everything. */
const NOBODY = 65_534;

interface Ending {
  readonly checks?: number;
  readonly code?: string;
  readonly message?: string;
}

/**
 * Result of a relayer's process that starts on this file. `blocks` (of 512 or 1,024 bytes) limits the size of files
 * that it may write.
 */
async function start(sqlite: string, blocks = "unlimited"): Promise<Ending> {
  const program = [process.execPath, "--import", "tsx", resolve(__dirname, "storeUser.ts"), sqlite];
  const user = process.getuid?.() === 0 ? { uid: NOBODY, gid: NOBODY } : {};
  const shell = ["-c", `ulimit -f ${blocks}; exec "$0" "$@"`, ...program];
  const { stdout } = await promisify(execFile)("sh", shell, blocks === "unlimited" ? user : {});
  return JSON.parse(stdout) as Ending;
}

describe("Relayer store: SQLite file errors", () => {
  it("fails its health check when the disk is full", async () => {
    const sqlite = join(temporaryFolder("store-full-"), "relayer.sqlite");
    await (await Store.open({ sqlite })).close();
    const { checks } = await start(sqlite, "1200");
    expect(checks).to.be.greaterThan(0).and.lessThan(900);
  });

  it("fails to start with FILE_UNUSABLE, naming the path and its owner, if the database files are not writable", async () => {
    const folder = temporaryFolder("store-owner-");
    const sqlite = join(folder, "relayer.sqlite");
    const store = await Store.open({ sqlite });
    await store.close();
    for (const name of readdirSync(folder)) chmodSync(join(folder, name), 0o444);
    // Everyone may write the folder: the lock beside the database can be created.
    chmodSync(folder, 0o777);
    const { code, message } = await start(sqlite);
    expect(code).to.equal("FILE_UNUSABLE");
    expect(message)
      .to.include(folder)
      .and.include(`user ${statSync(sqlite).uid},`);
  });

  it("fails to start with FILE_UNUSABLE if it may not write the lock file, which it could then not lock", async () => {
    const folder = temporaryFolder("store-lock-");
    const sqlite = join(folder, "relayer.sqlite");
    writeFileSync(`${sqlite}.lock`, "", { mode: 0o444 });
    chmodSync(folder, 0o777);
    const { code, message } = await start(sqlite);
    expect(code).to.equal("FILE_UNUSABLE");
    expect(message).to.include(`${sqlite}.lock`);
  });
});
