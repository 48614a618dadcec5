import { expect } from "chai";
import type { ChainLog, LogPage, VerifiedBlock } from "../../../../runtime/ports";
import type { CassiniEvent } from "../../../../relayer/cassini/cassiniEvents";
import { SharedLogs } from "../../../../relayer/cassini/watcher/sharedLogs";
import { Watcher } from "../../../../relayer/cassini/watcher/watcher";
import { Store } from "../../../../relayer/store/store";
import { LANE, catchUp } from "../../../support/endpoints/catchUp";
import { FakeChain } from "../support/fakeChain";
import { LongLane } from "../../../support/endpoints/longLane";
import { codeOf } from "../../../support/expectError";
import { epochOf } from "../../../support/scenes/operators";
import { scaled } from "../../../support/operationCount";

const { signal } = new AbortController();
const RANGE = 100n;
const SHAPE = { blocks: 10_000n, every: 150n, messages: 2, payloadBytes: 8 };

type Place = Parameters<SharedLogs["page"]>[0];

describe("Watcher: catching up on a lane's logs", () => {
  let lane: LongLane;
  let store: Store;
  let asked: Place[];
  let events: CassiniEvent[];
  /** Replaces the logs that an endpoint answers; an error rejects the request. */
  let respond: (logs: readonly ChainLog[], place: Place) => readonly ChainLog[];

  beforeEach(async () => {
    lane = new LongLane(LANE, { ...SHAPE, every: scaled(450n, SHAPE.every) });
    store = await Store.open({ sqlite: ":memory:" });
    asked = [];
    events = [];
    respond = (logs) => logs;
  });

  afterEach(() => store.close());

  /** A watcher as a new process creates it. */
  function start(chain = lane): Watcher {
    const page = async (place: Place): Promise<LogPage> => {
      asked.push(place);
      const end = place.from + RANGE - 1n;
      const to = end < place.to ? end : place.to;
      return { logs: respond([...chain.logs(place.from, to)], place), to };
    };
    const emit = (event: CassiniEvent): void => void events.push(event);
    return new Watcher(LANE, { reader: chain, logs: { page }, store, emit, startBlock: 1n, logAttempts: 4 });
  }

  /** Steps until one succeeds; with `restarts`, each step runs in a new watcher. */
  async function untilRead(restarts = false): Promise<void> {
    let watcher = start();
    for (let step = 0; step < 1_000; step++) {
      if (await watcher.step(signal).catch(() => false)) return;
      if (restarts) watcher = start();
    }
    throw new Error("it was never through");
  }

  async function expectComplete(): Promise<void> {
    const { toSeq, acc } = await lane.laneState();
    const messages = await store.blocks.messages(LANE, 1n, toSeq);
    expect([messages.length, messages.at(-1)?.acc]).to.deep.equal([Number(toSeq), acc]);
    expect((await store.blocks.headers(LANE, 0n, 10_000)).at(-1)?.header).to.include({ toSeq, acc });
    expect(await store.lanes.cursor(LANE)).to.equal(lane.length);
    expect(await store.unprovenLogs.next(LANE, 0n)).to.equal(undefined);
  }

  async function expectOnePageLostForEachRejection(restarts: boolean): Promise<void> {
    respond = (logs) => {
      if (asked.length % 7 === 0) throw new Error("HTTP status 429");
      return logs;
    };
    await untilRead(restarts);
    await expectComplete();
    const rejected = Math.floor(asked.length / 7);
    expect(asked.length - rejected).to.equal(100);
  }

  it("resumes after the last fetched page of logs when every seventh RPC request fails", () =>
    expectOnePageLostForEachRejection(false));

  it("resumes after the last fetched page of logs when the process restarts after each failed request [CASSINI-9]", () =>
    expectOnePageLostForEachRejection(true));

  it("stores no messages or lane headers from fetched logs until they are verified against the chain's state [CASSINI-9]", async () => {
    respond = (logs, { from }) => {
      if (from > 9_000n) throw new Error("HTTP status 429");
      return logs;
    };
    expect(
      await start()
        .step(signal)
        .catch(() => "refused"),
    ).to.equal("refused");
    expect(await store.unprovenLogs.next(LANE, 8_999n)).to.have.property("to", 9_000n);
    expect(await store.blocks.messages(LANE, 1n, 1_000n)).to.deep.equal([]);
    expect(await store.blocks.headers(LANE, -1n, 1_000)).to.deep.equal([]);
    expect(await store.lanes.cursor(LANE)).to.equal(undefined);
  });

  it("commits verified logs page by page, and resumes after a crash without fetching them again", async () => {
    const whole = store;
    let pages = 0;
    const transaction: Store["transaction"] = (step) => {
      pages += 1;
      return pages < 5 ? whole.transaction(step) : Promise.reject(new Error("killed"));
    };
    store = Object.assign(Object.create(whole) as Store, { transaction });
    const stopped = await start()
      .step(signal)
      .catch(() => "killed");
    store = whole;
    expect(stopped).to.equal("killed");
    expect(await store.blocks.lastMessage(LANE)).to.have.property("seq", 6n);
    const before = asked.length;
    await untilRead();
    await expectComplete();
    expect(asked.length).to.equal(before);
  });

  it("catches up when a killed process has left unverified log pages in the shared store", async () => {
    // The pages that the killed process keeps must contain messages.
    lane = new LongLane(LANE, SHAPE);
    let head = 40n;
    let range = RANGE;
    const reader = {
      finalized: () => lane.block(head),
      block: (number: bigint) => lane.block(number),
      laneState: (_: string, __: bigint, { number }: VerifiedBlock) =>
        new LongLane(LANE, { ...SHAPE, blocks: number }).laneState(),
    };
    const page = async ({ from, to }: Place): Promise<LogPage> => {
      const end = from + range - 1n < to ? from + range - 1n : to;
      if (end === 340n) throw new Error("HTTP status 429");
      return { logs: [...lane.logs(from, end)], to: end };
    };
    const deps = { reader, logs: { page }, store, emit: () => undefined, startBlock: 1n, logAttempts: 1 };
    const fast = new Watcher(LANE, deps);
    await fast.step(signal);
    head = 1_000n;
    const killed = new Watcher(LANE, deps);
    await killed.step(signal).catch(() => undefined);
    expect(await store.unprovenLogs.end(LANE)).to.equal(240n);
    range = 5_000n;
    await fast.step(signal);
    expect(await store.lanes.cursor(LANE)).to.equal(head);
    head = lane.length;
    for (let step = 0; step < 5; step++) await fast.step(signal);
    await expectComplete();
  });

  const lies: readonly [string, (logs: readonly ChainLog[]) => readonly ChainLog[]][] = [
    ["leaves out old logs", (logs) => (logs.every(({ blockNumber }) => blockNumber < 9_000n) ? [] : logs)],
    [
      "leaves out one message",
      (logs) => logs.filter(({ blockNumber, logIndex }) => blockNumber !== 4_500n || logIndex !== 2),
    ],
    [
      "changes a payload",
      (logs) =>
        logs.map((log) =>
          log.blockNumber === 4_500n
            ? { ...log, data: log.data.replaceAll("abababababababab", "abababababababac") }
            : log,
        ),
    ],
  ];
  for (const [what, lie] of lies) {
    it(`gets the correct logs from another, intermittently failing RPC endpoint if the first one ${what}`, async () => {
      respond = (logs, { attempt }) => {
        if (attempt % 3 !== 0 && asked.length % 11 === 0) throw new Error("HTTP status 429");
        return attempt % 3 === 0 ? lie(logs) : logs;
      };
      await untilRead();
      await expectComplete();
      expect(events.filter(({ kind }) => kind === "logs_rejected")).to.not.have.length(0);
      // Each round reads at most four times as much again as the previous one.
      expect(asked.length).to.be.lessThan(600);
    });
  }

  it("catches up with one request per block range, plus one retry for each rejected request", async () => {
    const blocks = scaled(600_000n, 2_000_000n);
    const shape = { blocks, every: 10_000n, messages: 1, payloadBytes: 32 };
    const rejection = { milliseconds: 300, everyMs: 10_000 };
    const { questions, rejected, messages } = await catchUp(store, {
      shape,
      range: 5_000,
      queryTimeoutMs: 100,
      rejection,
    });
    expect(messages).to.equal(blocks / 10_000n);
    expect(questions - rejected).to.equal(Number(blocks) / 5_000);
    expect(rejected).to.be.lessThan(scaled(6, 20));
  });
});

describe("Watcher: deriving lane headers from finalized blocks", () => {
  let store: Store;
  let chain: FakeChain;
  beforeEach(async () => {
    store = await Store.open({ sqlite: ":memory:" });
    chain = new FakeChain(LANE, epochOf(1n, ["alice"]), 4n);
    chain.settle();
  });
  afterEach(() => store.close());

  it("derives the correct headers as blocks become final one by one, even if the configured number of blocks per header changes", async () => {
    const logs = new SharedLogs(LANE.sourceGateway, chain);
    const deps = { reader: chain, logs, store, emit: () => undefined, startBlock: 0n, logAttempts: 1 };
    const watcher = new Watcher(LANE, deps);
    for (const headerInterval of [12n, 4n, 20n, 2n]) {
      chain.send();
      chain.mine(3);
      chain.setHeaderInterval(headerInterval);
      chain.mine(5);
      chain.send();
      for (let blocks = 0; blocks < 24; blocks++) {
        chain.mine();
        chain.finalizedBlock = chain.head;
        await watcher.step(signal);
      }
    }
    const headers = await store.blocks.headers(LANE, -1n, 100);
    for (const { header } of headers) expect(header).to.deep.equal(chain.headerAt(header.sourceBlock));
    expect(headers.at(-1)?.header.toSeq).to.equal(8n);
  });

  it("throws LOGS_INCOMPLETE and stores nothing if a page of logs lacks the last message that the storage proof shows [CASSINI-1]", async () => {
    const logs = new SharedLogs(LANE.sourceGateway, chain);
    const deps = { reader: chain, logs, store, emit: () => undefined, startBlock: 0n, logAttempts: 1 };
    const watcher = new Watcher(LANE, deps);
    await watcher.step(signal);
    const cursor = await store.lanes.cursor(LANE);
    chain.send();
    chain.settle();
    chain.tamper = () => [];
    expect(await codeOf(watcher.step(signal))).to.equal("LOGS_INCOMPLETE");
    expect(await store.lanes.cursor(LANE)).to.equal(cursor);

    chain.tamper = (found) => found;
    expect(await watcher.step(signal)).to.equal(true);
    expect(await store.blocks.lastMessage(LANE)).to.have.property("seq", 1n);
  });

  for (const [where, blocks] of [
    ["earlier", -4n],
    ["later", 4n],
  ] as const) {
    it(`assigns a message to the correct lane header if an RPC endpoint reports a wrong (${where}) block for its log`, async () => {
      const logs = new SharedLogs(LANE.sourceGateway, chain);
      const deps = { reader: chain, logs, store, emit: () => undefined, startBlock: 0n, logAttempts: 4 };
      const watcher = new Watcher(LANE, deps);
      await watcher.step(signal);
      chain.mine(8);
      const { seq } = chain.send();
      chain.mine(12);
      const sentAt = chain.head - 11n;
      chain.settle();
      chain.tamper = (found, attempt) =>
        attempt > 0 ? found : found.map((log) => ({ ...log, blockNumber: log.blockNumber + blocks }));
      expect(await watcher.step(signal)).to.equal(true);
      const [header, ...others] = await store.blocks.headers(LANE, -1n, 10);
      expect([header?.header, others]).to.deep.equal([chain.headerAt(sentAt + 3n - ((sentAt + 3n) % 4n)), []]);
      expect(header?.header.toSeq).to.equal(seq);
    });
  }
});

describe("SharedLogs: one eth_getLogs request for several lanes", () => {
  it("shares one log request among lanes that read the same range at the same time, but not with a later reader", async () => {
    const asked: bigint[] = [];
    const logs = new SharedLogs(LANE.sourceGateway, {
      logs: async ({ from, to }) => {
        asked.push(from);
        return { logs: [], to: from + 99n < to ? from + 99n : to };
      },
    });
    const read = async (first: bigint): Promise<void> => {
      for (let from = first; from <= 1_000n;) {
        from = (await logs.page({ from, to: 1_000n, attempt: 0 }, signal)).to + 1n;
      }
    };
    await Promise.all([read(1n), read(1n), read(1n)]);
    expect(asked).to.have.length(10);
    await read(1n);
    expect(asked).to.have.length(20);
  });

  it("sends a new request when a reader retries a block range, instead of returning the cached logs", async () => {
    let count = 0;
    const logs = new SharedLogs(LANE.sourceGateway, {
      logs: async ({ to }) => {
        count += 1;
        return { logs: [], to };
      },
    });
    for (const attempt of [0, 0, 1, 1, 0]) await logs.page({ from: 1n, to: 9n, attempt }, signal);
    expect(count).to.equal(3);
  });
});
