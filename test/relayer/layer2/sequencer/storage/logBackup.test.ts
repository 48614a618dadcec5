import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { crc32 } from "node:zlib";
import { expect } from "chai";
import { Ledger } from "../../../../../protocol/layer2/ledger/ledger";
import { sequencerData } from "../../../../../relayer/layer2/sequencer/storage/logBackup";
import type { Checkpoint } from "../../../../../relayer/layer2/sequencer/storage/logPort";
import { decodeState, encodeState } from "../../../../../relayer/layer2/sequencer/storage/stateFile";
import { WriteAheadLog } from "../../../../../relayer/layer2/sequencer/storage/writeAheadLog";
import { backUp, filesIn, restoreElsewhere } from "../../../../support/backups";
import { codeOf } from "../../../../support/expectError";
import { crypto, newDirectory } from "../../../../support/layer2/sequencer";

const SCOPE = "1:0x";
const state = [...encodeState({ ledger: new Ledger(crypto), number: 0n, time: 0n })];
const newLog = async (directory: string) => (await WriteAheadLog.create(directory, SCOPE, 0n, state))([]);

function backUpLog(directory: string): Promise<string> {
  const config = join(directory, "relayer.yaml");
  writeFileSync(config, "{}");
  return backUp({ program: "relayer", config, items: sequencerData(directory, SCOPE), notes: [] });
}

describe("Sequencer log files: backups and format versions", () => {
  it("backs up a log without gaps while records and checkpoints are being written", async () => {
    const directory = newDirectory();
    const log = await newLog(directory);
    let durable = 0;
    let isWriting = true;
    const writing = (async () => {
      for (; isWriting && durable < 250; durable++) {
        // The checkpoint's batch is the number of the record that follows it, and only the latest one is retained.
        if (durable % 3 === 2) await log.checkpoint(BigInt(durable), BigInt(durable), state);
        log.append(Uint8Array.of(durable));
        await log.durable();
      }
    })();
    const backups: [atLeast: number, file: string][] = [];
    for (let count = 0; count < 8; count++) backups.push([durable, await backUpLog(directory)]);
    isWriting = false;
    await writing.then(() => log.close());
    for (const [atLeast, file] of backups) {
      const restored = (await WriteAheadLog.open(dirname(await restoreElsewhere(file)), SCOPE)) as WriteAheadLog;
      const checkpoint = restored.checkpoints[0] as Checkpoint;
      await decodeState(checkpoint.file, await restored.readCheckpoint(checkpoint), crypto);
      let next = Number(checkpoint.batch);
      for await (const { records } of restored.read(checkpoint)) {
        for (const record of records) expect(record[0]).to.equal(next++);
      }
      expect(next).to.be.at.least(atLeast);
      await restored.close();
    }
  });

  /** Changes one byte of a file that has a checksum at `at`, which covers the bytes before it. */
  const newer = (byte: number, at: number) => (bytes: Buffer, isIntact: boolean) => {
    bytes[byte]!++;
    const end = at < 0 ? bytes.length + at : at;
    if (isIntact) bytes.writeUInt32BE(crc32(bytes.subarray(0, end)), end);
    return bytes;
  };
  const CHANGES = {
    manifest: (_: Buffer, isIntact: boolean) => Buffer.from(`{"version":2,"segments":[]${isIntact ? "}" : ""}`),
    log: newer(7, 12),
    state: newer(3, -4),
  };

  for (const [prefix, change] of Object.entries(CHANGES)) {
    async function changed(isIntact: boolean): Promise<string> {
      const directory = newDirectory();
      await (await newLog(directory)).close();
      const path = join(directory, readdirSync(directory).find((name) => name.startsWith(prefix)) as string);
      writeFileSync(path, change(readFileSync(path), isIntact));
      // Opening a log normally deletes a file such as this one.
      writeFileSync(join(directory, "log-unlisted.wal"), "data");
      writeFileSync(join(directory, "relayer.yaml"), "{}");
      return directory;
    }

    it(`throws DATA_TOO_NEW and changes nothing if the ${prefix} file has a newer format version`, async () => {
      const directory = await changed(true);
      const before = filesIn(directory);
      expect(await codeOf(WriteAheadLog.open(directory, SCOPE))).to.equal("DATA_TOO_NEW");
      expect(await codeOf(backUpLog(directory))).to.equal("DATA_TOO_NEW");
      expect(filesIn(directory)).to.deep.equal(before);
    });

    it(`throws LOG_CORRUPT if the ${prefix} file shows a newer format version but is damaged`, async () => {
      const reading = WriteAheadLog.open(await changed(false), SCOPE).then(async (log) => {
        await log!.close();
        await decodeState("first", await log!.readCheckpoint(log!.checkpoints[0]!), crypto);
      });
      expect(await codeOf(reading)).to.equal("LOG_CORRUPT");
    });
  }

  it("throws LOG_CORRUPT if the manifest has no version field", async () => {
    const directory = newDirectory();
    await (await newLog(directory)).close();
    const path = join(directory, "manifest.json");
    writeFileSync(path, JSON.stringify({ ...JSON.parse(readFileSync(path, "utf8")), version: undefined }));
    expect(await codeOf(WriteAheadLog.open(directory, SCOPE))).to.equal("LOG_CORRUPT");
  });
});
