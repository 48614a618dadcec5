import { expect } from "chai";
import { cpSync, readFileSync, readdirSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { mock } from "node:test";
import { RelayerError } from "../../../../../runtime/errors";
import { lockDirectory } from "../../../../../relayer/layer2/sequencer/storage/directoryLock";
import type { Checkpoint } from "../../../../../relayer/layer2/sequencer/storage/logPort";
import { WriteAheadLog } from "../../../../../relayer/layer2/sequencer/storage/writeAheadLog";
import { nodeFileSystem, type FileSystem } from "../../../../../sdk/store/fileSystem";
import { newDirectory } from "../../../../support/layer2/sequencer";
import { codeOf } from "../../../../support/expectError";

const SCOPE = "1:0x";
const STATE = [Buffer.from("state")];
const bytes = (text: string): Uint8Array => Uint8Array.from(Buffer.from(text));

async function logWith(directory: string, ...groups: readonly (readonly string[])[]): Promise<WriteAheadLog> {
  const log = await (await WriteAheadLog.create(directory, SCOPE, 0n, STATE))([]);
  for (const group of groups) {
    for (const record of group) log.append(bytes(record));
    await log.durable();
  }
  return log;
}

async function contentOf(
  log: WriteAheadLog,
  checkpoint = log.checkpoints[0] as Checkpoint,
): Promise<readonly string[]> {
  const found: string[] = [];
  for await (const { records } of log.read(checkpoint)) {
    found.push(...records.map((each) => Buffer.from(each).toString()));
  }
  return found;
}

async function reopened(directory: string): Promise<WriteAheadLog> {
  const log = await WriteAheadLog.open(directory, SCOPE);
  if (log === undefined) throw new Error("no log");
  return log;
}

/** Records of a log after it is reopened. */
async function kept(directory: string): Promise<readonly string[]> {
  const log = await reopened(directory);
  try {
    return await contentOf(log);
  } finally {
    await log.close();
  }
}

const tailOf = (directory: string): string =>
  join(directory, readdirSync(directory).find((name) => name.endsWith(".wal")) as string);

describe("Sequencer WriteAheadLog", () => {
  it("returns undefined for an empty directory, and throws STORE_INCOMPATIBLE for another rollup's log", async () => {
    const directory = newDirectory();
    expect(await WriteAheadLog.open(directory, SCOPE)).to.equal(undefined);
    await (await logWith(directory)).close();
    expect(await codeOf(WriteAheadLog.open(directory, "2:0x"))).to.equal("STORE_INCOMPATIBLE");
  });

  it("returns all records in order after it is reopened, across several files", async () => {
    const directory = newDirectory();
    const log = await logWith(directory, ["a", "b"], ["c"]);
    await log.checkpoint(5n, 0n, STATE);
    log.append(bytes("d"));
    await log.close();
    expect(await kept(directory)).to.deep.equal(["a", "b", "c", "d"]);
  });

  it("lets a write that arrives just before a queued disk flush share that flush, instead of starting a concurrent one", async () => {
    const directory = newDirectory();
    const log = await logWith(directory);
    log.append(bytes("a"));
    const first = log.durable();
    // This callback is registered before the second flush is queued, so it runs just before that flush begins.
    const between = log.durable().then(() => {
      log.append(bytes("c"));
      return { flush: log.durable() };
    });
    log.append(bytes("b"));
    const second = log.durable();
    const { flush } = await between;
    await Promise.all([first, second, flush]);
    await log.close();
    expect(flush).to.equal(second);
    expect(await kept(directory)).to.deep.equal(["a", "b", "c"]);
  });

  it("acknowledges nothing after a flush has failed, even if later flushes succeed [SEQ-1]", async () => {
    const datasync = mock.fn(async () => undefined);
    datasync.mock.mockImplementationOnce(() => Promise.reject(new Error("EIO")));
    const fs: FileSystem = {
      ...nodeFileSystem,
      open: async (path, flags) => Object.assign(await nodeFileSystem.open(path, flags), { datasync }),
    };
    const finish = await WriteAheadLog.create(newDirectory(), SCOPE, 0n, STATE, fs);
    const log = await finish([]);
    log.append(bytes("a"));
    expect(await codeOf(log.durable())).to.equal("LOG_FAILED");
    expect(await codeOf(log.durable())).to.equal("LOG_FAILED");
    log.append(bytes("b"));
    expect(await codeOf(log.durable())).to.equal("LOG_FAILED");
    await log.close();
  });

  it("truncates a torn write at the end of the log, and keeps all earlier records", async () => {
    const directory = newDirectory();
    const log = await logWith(directory, ["first"], ["second"]);
    const durable = log.tailBytes;
    log.append(bytes("the third"));
    await log.durable();
    const whole = readFileSync(tailOf(directory));
    for (let length = durable; length < whole.length; length += 3) {
      const copy = newDirectory();
      cpSync(directory, copy, { recursive: true });
      truncateSync(tailOf(copy), length);
      const torn = await reopened(copy);
      expect(await contentOf(torn)).to.deep.equal(["first", "second"]);
      torn.append(bytes("again"));
      await torn.close();
      expect(await kept(copy)).to.deep.equal(["first", "second", "again"]);
    }
    await log.close();
  });

  it("throws LOG_CORRUPT if a flushed record in the middle of the log is damaged", async () => {
    const directory = newDirectory();
    await (await logWith(directory, ["first"], ["second"], ["third"])).close();
    const file = tailOf(directory);
    const content = readFileSync(file);
    content[content.indexOf("second")]! ^= 1;
    writeFileSync(file, content);
    expect(await codeOf(WriteAheadLog.open(directory, SCOPE))).to.equal("LOG_CORRUPT");
  });

  it("ignores a leftover frame that belongs to another log file", async () => {
    const one = newDirectory();
    const other = newDirectory();
    await (await logWith(one, ["a"])).close();
    await (await logWith(other, ["b"])).close();
    const head = readFileSync(tailOf(one)).subarray(0, 16);
    const stale = readFileSync(tailOf(other)).subarray(16);
    writeFileSync(tailOf(one), Buffer.concat([head, stale]));
    expect(await kept(one)).to.deep.equal([]);
  });

  it("rewrites the log from a given position, and drops the old records after it", async () => {
    const directory = newDirectory();
    const log = await logWith(directory, ["a", "b"]);
    const first = (log.checkpoints[0] as Checkpoint).next;
    await log.checkpoint(5n, 0n, STATE);
    log.append(bytes("c"));
    await log.rewrite(first, [bytes("a"), bytes("x")]);
    log.append(bytes("y"));
    await log.close();
    expect(await kept(directory)).to.deep.equal(["a", "x", "y"]);
  });

  it("reads from any retained checkpoint, and deletes everything before the oldest checkpoint that is still needed", async () => {
    const directory = newDirectory();
    const log = await logWith(directory, ["a"]);
    await log.checkpoint(5n, 0n, STATE);
    log.append(bytes("b"));
    await log.checkpoint(9n, 5n, STATE);
    log.append(bytes("c"));
    await log.close();
    const again = await reopened(directory);
    expect(again.checkpoints.map(({ batch }) => batch)).to.deep.equal([5n, 9n]);
    expect(await contentOf(again)).to.deep.equal(["b", "c"]);
    expect(await contentOf(again, again.checkpoints[1])).to.deep.equal(["c"]);
    await again.close();
  });

  it("deletes log and state files that a crash left out of the manifest, and no other files", async () => {
    const directory = newDirectory();
    const log = await logWith(directory, ["a"]);
    await log.checkpoint(5n, 0n, STATE);
    await log.close();
    const named = readdirSync(directory);
    for (const name of ["state-9-1.bin", "log-1-2.wal", "notes.txt"]) writeFileSync(join(directory, name), "left");
    await (await reopened(directory)).close();
    expect(readdirSync(directory)).to.have.members([...named, "notes.txt"]);
  });

  it("keeps a copy of a last frame that it cannot read, also after later starts", async () => {
    const directory = newDirectory();
    const log = await logWith(directory, ["first"]);
    const intact = log.tailBytes;
    log.append(bytes("second"));
    await log.durable();
    const crashed = newDirectory();
    cpSync(directory, crashed, { recursive: true });
    await log.close();
    const damaged = readFileSync(tailOf(crashed));
    damaged[damaged.indexOf("second")]! ^= 1;
    writeFileSync(tailOf(crashed), damaged);
    expect([await kept(crashed), await kept(crashed)]).to.deep.equal([["first"], ["first"]]);
    const copies = readdirSync(crashed).filter((name) => name.startsWith("torn-"));
    expect(copies.map((name) => readFileSync(join(crashed, name)))).to.deep.equal([damaged.subarray(intact)]);
  });

  it("throws LOG_CORRUPT, instead of reporting an empty directory, if only the manifest is missing", async () => {
    const directory = newDirectory();
    await (await logWith(directory, ["a"])).close();
    rmSync(join(directory, "manifest.json"));
    expect(await codeOf(WriteAheadLog.open(directory, SCOPE))).to.equal("LOG_CORRUPT");
  });

  it("deletes no file if damage has changed a name in the manifest", async () => {
    const directory = newDirectory();
    const log = await logWith(directory, ["a"]);
    await log.checkpoint(5n, 0n, STATE);
    await log.close();
    const files = readdirSync(directory);
    const manifest = join(directory, "manifest.json");
    writeFileSync(manifest, readFileSync(manifest, "utf8").replace("-0.wal", "-8.wal"));
    await (await reopened(directory)).close();
    expect(readdirSync(directory)).to.have.members(files);
  });

  it("throws LOG_LOCKED while another process holds the directory's lock [SEQ-3]", () => {
    const directory = newDirectory();
    const lock = lockDirectory(directory);
    expect(() => lockDirectory(directory))
      .to.throw(RelayerError)
      .with.property("code", "LOG_LOCKED");
    lock.release();
    lockDirectory(directory).release();
  });
});
