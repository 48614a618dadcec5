import { fork } from "node:child_process";
import { once } from "node:events";
import { mkdir, readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "chai";
import { FolderLock } from "../../../sdk/store/folderLock";
import { temporaryFolder } from "../../support/temporaryFolder";

/** Rounds in which several take a lock at once that a killed process has left. */
const ROUNDS = 20;
const AT_ONCE = 6;
const ATTEMPTS = 100;

describe("FolderLock", () => {
  let folder: string;
  let path: string;

  beforeEach(() => {
    folder = temporaryFolder("lock-");
    path = join(folder, "lock");
  });

  it("allows one holder at a time, and leaves no files after release", async () => {
    const lock = await FolderLock.take(path);
    expect(await FolderLock.take(path)).to.equal(undefined);
    await lock?.release();
    const again = await FolderLock.take(path);
    expect(again).not.to.equal(undefined);
    await again?.release();
    expect(await readdir(folder)).to.deep.equal([]);
  });

  it("grants a stale lock to exactly one of several concurrent callers after a crash", async () => {
    for (let round = 0; round < ROUNDS; round++) {
      await writeFile(path, "4194304");
      const taken = await Promise.all(Array.from({ length: AT_ONCE }, () => FolderLock.take(path)));
      const held = taken.filter((lock) => lock !== undefined);
      expect(held, `round ${round}`).to.have.length(1);
      await held[0]?.release();
    }
  });

  it("never has two holders while six workers repeatedly take and release it", async () => {
    let holders = 0;
    let taken = 0;
    const worker = async (): Promise<void> => {
      for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
        const lock = await FolderLock.take(path);
        if (lock === undefined) continue;
        taken += 1;
        holders += 1;
        await new Promise((resolve) => setImmediate(resolve));
        expect(holders).to.equal(1);
        holders -= 1;
        await lock.release();
      }
    };
    await Promise.all(Array.from({ length: AT_ONCE }, worker));
    expect(taken).to.be.greaterThan(0);
  });

  it("becomes available when the process that holds it is killed, and not before", async () => {
    const source = join(__dirname, "../../../sdk/store/folderLock.ts");
    const script = join(folder, "holder.cjs");
    const take = `require(${JSON.stringify(source)}).FolderLock.take(${JSON.stringify(path)})`;
    await writeFile(
      script,
      `${take}.then((lock) => { process.send(lock !== undefined); setInterval(() => lock, 1e6); });`,
    );
    const holder = fork(script, { execArgv: ["--require", require.resolve("tsx/cjs")] });
    expect(((await once(holder, "message")) as [boolean])[0]).to.equal(true);
    expect(await FolderLock.take(path)).to.equal(undefined);
    holder.kill("SIGKILL");
    await once(holder, "exit");
    const lock = await FolderLock.take(path);
    expect(lock).not.to.equal(undefined);
    await lock?.release();
  });

  it("works in a folder whose path is too long for a Unix socket", async () => {
    const deep = join(folder, "a".repeat(120));
    await mkdir(deep);
    const lock = await FolderLock.take(join(deep, "lock"));
    expect(lock).not.to.equal(undefined);
    expect(await FolderLock.take(join(deep, "lock"))).to.equal(undefined);
    await lock?.release();
    expect(await readdir(deep)).to.deep.equal([]);
  });
});
