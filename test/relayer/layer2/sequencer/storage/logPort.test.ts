import { expect } from "chai";
import type { LogSession, LogStore, SequencerLog } from "../../../../../relayer/layer2/sequencer/storage/logPort";
import { describeOnBothLogs } from "../../../../support/layer2/bothLogs";
import { beginSession, bytesOf, createLog, openLog, textsOf, write } from "../../../../support/layer2/logSessions";
import { newDirectory, testLogs } from "../../../../support/layer2/sequencer";
import { until } from "../../../../support/until";

describeOnBothLogs("Sequencer's write-ahead log storage", () => {
  let store: LogStore;
  let session: LogSession;
  let log: SequencerLog;

  beforeEach(async () => {
    store = testLogs.of(newDirectory());
    ({ session } = await beginSession(store));
    expect(await session.open()).to.equal(undefined);
    log = await createLog(session);
  });

  afterEach(async () => {
    await log.close();
    await session.close();
    await store.close();
  });

  /** Closes the session, and leads in a new one. Returns the log's content. */
  async function restart(): Promise<readonly string[]> {
    await log.close();
    await session.close();
    ({ session } = await beginSession(store));
    expect(await session.acquire()).to.equal(true);
    log = await openLog(session);
    return textsOf(log);
  }

  /** Adds a checkpoint, and waits until it is stored. */
  async function checkpoint(batch: bigint, oldest: bigint, state = bytesOf(`state ${batch}`)): Promise<void> {
    await log.checkpoint(batch, oldest, state);
    await until(
      `the checkpoint of batch ${batch} is stored`,
      async () => !store.isShared || (await openLog(session)).checkpoints.at(-1)?.batch === batch,
    );
  }

  it("keeps records in order, whether they are written concurrently or flushed only on close", async () => {
    const texts = Array.from({ length: 600 }, (_, at) => `${at}`);
    await Promise.all(texts.slice(0, 300).map((text) => write(log, text)));
    for (const text of texts.slice(300)) await write(log, text);
    for (const record of bytesOf("last")) log.append(record);
    expect(await restart()).to.deep.equal([...texts, "last"]);
  });

  it("returns a checkpoint of several megabytes, and the records after it", async () => {
    const state = [Buffer.alloc(2_500_000, "abcdefg"), Buffer.from("end")];
    await write(log, "a");
    await checkpoint(5n, 0n, state);
    await write(log, "b");
    expect([await restart(), await textsOf(log, 1)]).to.deep.equal([["a", "b"], ["b"]]);
    expect((await log.readCheckpoint(log.checkpoints[1]!)).equals(Buffer.concat(state))).to.equal(true);
  });

  it("counts the bytes since the latest checkpoint across a restart", async () => {
    await write(log, "a".repeat(5_000));
    await restart();
    expect(log.tailBytes).to.be.within(5_000, 5_200);
    await checkpoint(5n, 0n);
    await restart();
    expect(log.tailBytes).to.be.below(200);
  });

  it("deletes the records and checkpoints before the oldest checkpoint that is still needed", async () => {
    for (const [text, batch, oldest] of [
      ["a", 5n, 0n],
      ["b", 9n, 5n],
    ] as const) {
      await write(log, text);
      await checkpoint(batch, oldest);
    }
    await write(log, "c");
    expect(await restart()).to.deep.equal(["b", "c"]);
    expect(log.checkpoints.map(({ batch }) => batch)).to.deep.equal([5n, 9n]);
  });

  it("rewrites the tail of the log, and drops the checkpoints in that tail", async () => {
    await write(log, "a");
    await checkpoint(5n, 0n);
    await write(log, "b", "c");
    await checkpoint(9n, 0n);
    await write(log, "d");
    await restart();
    await log.rewrite(log.checkpoints[1]!.next, bytesOf("b", "x"));
    await write(log, "y");
    expect(await restart()).to.deep.equal(["a", "b", "x", "y"]);
    expect(log.checkpoints.map(({ batch }) => batch)).to.deep.equal([0n, 5n]);
  });

  it("keeps the old log across a restart until a replacement log has been written completely", async () => {
    await write(log, "a");
    await restart();
    await session.create(7n, bytesOf("abandoned"));
    expect(await restart()).to.deep.equal(["a"]);
    const old = log;
    const finish = await session.create(8n, bytesOf("state 8"));
    await old.close();
    log = await finish(bytesOf("x"));
    await write(log, "y");
    expect(await restart()).to.deep.equal(["x", "y"]);
    expect(await Promise.all(log.checkpoints.map(async (each) => `${await log.readCheckpoint(each)}`))).to.deep.equal([
      "state 8",
    ]);
  });

  it("keeps quota delegations across a restart", async () => {
    const loan = (name: string) => ({
      name: `${name}.json`,
      lender: "0x1",
      to: "0x2",
      shareBps: 1,
      until: 2,
      size: 1e-7,
    });
    expect(await session.loans.all()).to.deep.equal([]);
    for (const name of ["one", "two", "two"]) await session.loans.put(loan(name));
    await session.loans.remove(loan("one"));
    await restart();
    expect(await session.loans.all()).to.deep.equal([loan("two")]);
  });
});
