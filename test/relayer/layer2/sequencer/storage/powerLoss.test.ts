import { readFile } from "node:fs/promises";
import { join } from "node:path";
import {
  adoptDirectory,
  isImportedDirectory,
  markAsImported,
} from "../../../../../relayer/layer2/sequencer/storage/directoryIdentity";
import { FileLogStore } from "../../../../../relayer/layer2/sequencer/storage/fileLogStore";
import { loanFiles } from "../../../../../relayer/layer2/sequencer/storage/loanFiles";
import type { Lent } from "../../../../../relayer/layer2/sequencer/storage/loanStore";
import { LOANS } from "../../../../../relayer/layer2/sequencer/storage/logManifest";
import type { LogSession, SequencerLog } from "../../../../../relayer/layer2/sequencer/storage/logPort";
import { WriteAheadLog } from "../../../../../relayer/layer2/sequencer/storage/writeAheadLog";
import { unlessMissing } from "../../../../../runtime/files/unlessMissing";
import type { FileSystem } from "../../../../../sdk/store/fileSystem";
import { bytesOf, createLog, openLog, textsOf, write } from "../../../../support/layer2/logSessions";
import {
  expectToSurvivePowerLoss,
  expectToSurvivePowerLossAfterCrash,
  type PowerLossScenario,
} from "../../../../support/powerLoss";

const SCOPE = "1:0x";
const DIRECTORY = "data/log";
const LOCK_FILES = /^lock\./;

/** The records after each checkpoint, by the checkpoint's content. It is empty if there is no log. */
type Content = Readonly<Record<string, readonly string[]>>;

async function contentOf(log: SequencerLog | undefined): Promise<Content> {
  if (log === undefined) return {};
  const content: Record<string, readonly string[]> = {};
  for (const [at, checkpoint] of log.checkpoints.entries()) {
    content[`${await log.readCheckpoint(checkpoint)}`] = await textsOf(log, at);
  }
  return content;
}

async function inSession(root: string, fs: FileSystem, use: (session: LogSession) => Promise<void>): Promise<void> {
  const store = new FileLogStore(join(root, DIRECTORY), SCOPE, fs);
  try {
    await use(await store.begin());
  } finally {
    await store.close();
  }
}

describe("Sequencer data directory: power loss", () => {
  const logScenario: PowerLossScenario<Content> = {
    initial: {},
    ignored: LOCK_FILES,
    run: (disk) =>
      inSession(disk.root, disk, async (session) => {
        const finish = await session.create(0n, bytesOf("zero"));
        const log = await disk.change({ zero: [] }, () => finish([]));
        await disk.change({ zero: ["a"] }, () => write(log, "a"));
        await disk.change({ zero: ["a", "b", "c"] }, () => write(log, "b", "c"));
        await disk.change({ zero: ["a", "b", "c"], one: [] }, () => log.checkpoint(1n, 0n, bytesOf("one")));
        await disk.change({ zero: ["a", "b", "c", "d"], one: ["d"] }, () => write(log, "d"));
        await disk.change({ one: ["d"], two: [] }, () => log.checkpoint(2n, 1n, bytesOf("two")));
        await log.close();
        const reopened = await openLog(session);
        await disk.change({ one: ["e"] }, () => reopened.rewrite(reopened.checkpoints[0]!.next, bytesOf("e")));
        await reopened.close();
        const replace = await session.create(3n, bytesOf("three"));
        const replacement = await disk.change({ three: ["f"] }, () => replace(bytesOf("f")));
        await replacement.close();
      }),
    async recover(root) {
      const log = await WriteAheadLog.open(join(root, DIRECTORY), SCOPE);
      return contentOf(log).finally(() => log?.close());
    },
  };

  it("keeps every acknowledged record and checkpoint, whenever the power fails [SEQ-1]", () =>
    expectToSurvivePowerLoss(logScenario));

  it("keeps every record that was replayed after a process crash [SEQ-1]", () =>
    expectToSurvivePowerLossAfterCrash(logScenario, (disk) =>
      inSession(disk.root, disk, async (session) => {
        const log = await session.open();
        disk.acknowledge(await contentOf(log));
        await log?.close();
      }),
    ));

  it("keeps a record that was appended during another flush and then acknowledged [SEQ-1]", () =>
    expectToSurvivePowerLoss<readonly string[]>({
      initial: [],
      ignored: LOCK_FILES,
      run: (disk) =>
        inSession(disk.root, disk, async (session) => {
          const log = await createLog(session);
          // The first caller appends nothing and must wait for the running flush. The second must wait for the next one.
          const first = write(log, "a");
          await disk.change(["a"], () => log.durable());
          await first;
          const second = write(log, "earlier");
          await disk.change(["a", "b"], () => write(log, "b"));
          await second;
          await log.close();
        }),
      async recover(root) {
        const content = await logScenario.recover(root);
        return Object.values(content)
          .flat()
          .filter((text) => text !== "earlier");
      },
    }));

  it("keeps every stored quota delegation, and restores none that was removed", () => {
    const loan: Lent = { name: "loan.json", lender: "0x1", to: "0x2", shareBps: 1, until: 2, size: 0.5 };
    return expectToSurvivePowerLoss<readonly Lent[]>({
      initial: [],
      ignored: LOCK_FILES,
      run: (disk) =>
        inSession(disk.root, disk, async ({ loans }) => {
          await loans.all();
          await disk.change([loan], () => loans.put(loan));
          await disk.change([], () => loans.remove(loan));
        }),
      recover: (root) => loanFiles(join(root, DIRECTORY, LOANS)).all(),
    });
  });

  it("keeps the directory's imported-into-PostgreSQL marker once it is written, and does not restore it once it is removed [SEQ-3]", () =>
    expectToSurvivePowerLoss({
      initial: false,
      async run(disk) {
        await disk.change(true, () => markAsImported(disk.root, disk));
        await disk.change(false, () => adoptDirectory(disk.root, disk));
      },
      recover: isImportedDirectory,
    }));

  it("writes the directory's identity file completely or not at all [SEQ-3]", () => {
    // The recovery runs on copies, which have other inode numbers, so it compares the file's content instead.
    let identity = "";
    return expectToSurvivePowerLoss({
      initial: "missing",
      async run(disk) {
        await disk.change("whole", () => adoptDirectory(disk.root, disk));
        identity = await readFile(join(disk.root, "identity"), "utf8");
      },
      async recover(root) {
        const found = await unlessMissing(readFile(join(root, "identity"), "utf8"));
        if (found === undefined) return "missing";
        return found === identity ? "whole" : "torn";
      },
    });
  });
});
