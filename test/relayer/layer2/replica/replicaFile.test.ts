import { expect } from "chai";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { setTimeout as delay } from "node:timers/promises";
import { hexlify } from "ethers";
import { FREE_SEAT, type Leaf } from "../../../../protocol/layer2/ledger/leaves";
import { Ledger } from "../../../../protocol/layer2/ledger/ledger";
import { RelayerError } from "../../../../runtime/errors";
import { ReplicaFile, type ReplicaFileOptions } from "../../../../relayer/layer2/replica/replicaFile";
import type { Replica } from "../../../../relayer/layer2/replica/replica";
import { MemoryStorage } from "../../../../relayer/layer2/replica/replicaStorage";
import { expectDeepEqual } from "../../../support/expectDeepEqual";
import { Random } from "../../../support/random";
import { ScriptedBatches } from "../../../support/layer2/scriptedBatches";
import { temporaryFolder } from "../../../support/temporaryFolder";
import { BATCHES, CACHE_BYTES, ROLLUP, SEED } from "./replicaVictim";
import { scaled } from "../../../support/operationCount";

const KILLS = scaled(1, 4);
const COUNT = Number(BATCHES);
/** Leaves between two whose proofs are compared. */
const STRIDE = 13;

function codeOf(work: () => unknown): string {
  try {
    work();
  } catch (error) {
    if (error instanceof RelayerError) return error.code;
    throw error;
  }
  return "none";
}

const leavesOf = (ledger: Ledger): string =>
  Array.from({ length: ledger.nextLeaf }, (_, index) => hexlify(ledger.bytes(index) ?? "0x")).join();

describe("ReplicaFile: the follower's L2 state on disk", () => {
  let batches: ScriptedBatches;
  let directory: string;
  const opened: ReplicaFile[] = [];

  before(async () => {
    batches = await ScriptedBatches.of(SEED, COUNT);
  });
  beforeEach(() => {
    directory = temporaryFolder("replica-");
  });
  afterEach(async () => {
    for (const file of opened.splice(0)) await file.close();
  });

  function fileOf(change: Partial<ReplicaFileOptions> = {}): ReplicaFile {
    const { crypto } = batches;
    const file = new ReplicaFile({
      directory,
      rollup: ROLLUP,
      provesFinal: true,
      cacheBytes: CACHE_BYTES,
      crypto,
      clock: { monotonic: () => 0 },
      ...change,
    });
    opened.push(file);
    return file;
  }

  async function close(file: ReplicaFile): Promise<void> {
    opened.splice(opened.indexOf(file), 1);
    await file.close();
  }

  function begin(file: ReplicaFile): Replica {
    return batches.replica(file.clear(), file.begin(batches.first));
  }

  function reopened(file: ReplicaFile): Replica {
    const found = file.open();
    if (found === undefined) throw new Error("nothing was saved");
    return batches.replica(found, found.journal);
  }

  /** Compares roots, leaves and proofs of both states with those of a replica in memory. */
  async function expectSame(replica: Replica, latest: bigint, final: bigint): Promise<void> {
    const storage = new MemoryStorage(batches.crypto, true);
    const expected = batches.replica(storage.clear(), storage.begin(batches.first));
    await batches.follow(expected, latest);
    expected.finalize(final);
    expect([replica.at.hash, replica.final.hash]).to.deep.equal([expected.at.hash, expected.final.hash]);
    for (const state of ["latest", "final"] as const) {
      for (let index = 1; index < expected.ledger.nextLeaf; index += STRIDE) {
        expectDeepEqual(replica.prove(index, state), expected.prove(index, state));
      }
    }
    expectDeepEqual(replica.ledger.state(), expected.ledger.state());
    expectDeepEqual(replica.settled?.state(), expected.settled?.state());
    expect(leavesOf(replica.ledger)).to.equal(leavesOf(expected.ledger));
  }

  it("produces the same roots, proofs and leaves as an in-memory ledger, with a cache of only three pages", () => {
    const random = new Random(3);
    const { ledger } = fileOf().clear();
    const expected = new Ledger(batches.crypto);
    const session = { game: 1, stake: 5n, players: 2, joined: 1, phase: 0, moveSeconds: 7, lifeSeconds: 9 };
    const times = { deadline: 0n, endsBy: 0n, opening: 0n, startBy: 0n, extensions: 0 };
    const table = { seats: [FREE_SEAT, FREE_SEAT], guests: new Uint8Array(), items: [] };
    const leaf = (): Leaf | undefined =>
      random.pick<() => Leaf | undefined>([
        () => undefined,
        () => ({ kind: "Balance", account: random.below(1_000), asset: 0, amount: BigInt(random.below(1_000)) }),
        () => ({ kind: "Session", ...session, ...times, ...table, state: random.bytes(random.below(900)) }),
      ])();
    const both = [expected, ledger];
    for (let round = 0; round < 15; round++) {
      const undos = both.map(() => []) as ReturnType<Ledger["commit"]>[][];
      for (let change = 0; change < 30; change++) {
        const index = 1 + random.below(2_000);
        const value = leaf();
        for (const each of both) each.put(index, value);
      }
      const read = 1 + random.below(2_000);
      expectDeepEqual(ledger.leaf(read), expected.leaf(read));
      expectDeepEqual(ledger.witness(), expected.witness());
      for (const [i, each] of both.entries()) undos[i]?.push(each.commit(0n));
      expectDeepEqual(ledger.state(), expected.state());
      if (round % 5 === 0) for (const [i, each] of both.entries()) for (const undo of undos[i] ?? []) each.revert(undo);
      expectDeepEqual(ledger.state(), expected.state());
      expectDeepEqual(ledger.prove(read), expected.prove(read));
    }
  });

  it("resumes from the last save after a restart, with Merkle proofs for both the latest and the final state", async () => {
    const file = fileOf();
    const replica = begin(file);
    await batches.follow(replica, 12n);
    replica.finalize(5n);
    await replica.save(true);
    await batches.follow(replica, 15n);
    await close(file);
    await expectSame(reopened(fileOf()), 12n, 5n);
  });

  it("keeps working after a lookup of a batch number that is too large for SQLite", async () => {
    const replica = begin(fileOf());
    expect(replica.batch(2n ** 63n)).to.equal(undefined);
    await batches.follow(replica, 1n);
    expect(replica.batch(1n)?.hash).to.equal(replica.at.hash);
  });

  it("rolls back several non-final batches after a restart, and then applies new ones", async () => {
    const file = fileOf();
    const replica = begin(file);
    await batches.follow(replica, 14n);
    replica.finalize(4n);
    await replica.save(true);
    await close(file);
    const again = reopened(fileOf());
    again.rollBack(6n);
    await expectSame(again, 6n, 4n);
    expect(() => again.rollBack(3n)).to.throw(RangeError);
    await batches.follow(again, 20n);
    again.finalize(20n);
    await again.save(true);
    await expectSame(again, 20n, 20n);
  });

  it("stays consistent after a SIGKILL at a random moment, and reaches the same state as an in-memory replica [FOLLOWER-7]", async () => {
    const random = new Random(11);
    const program = ["--require", require.resolve("tsx/cjs"), join(__dirname, "replicaVictim.ts"), directory];
    let reached = 0n;
    for (let kill = 0; kill < KILLS; kill++) {
      const victim = spawn(process.execPath, program, { stdio: ["ignore", "pipe", "inherit"] });
      const ended = once(victim, "exit");
      await Promise.race([once(victim.stdout, "data"), ended]);
      expect(victim.exitCode, "ended by itself").to.equal(null);
      await delay(random.below(400));
      victim.kill("SIGKILL");
      await ended;
      const file = fileOf();
      const { at, final } = reopened(file);
      await expectSame(reopened(file), at.batch.number, final.batch.number);
      expect(final.batch.number >= reached).to.equal(true);
      reached = final.batch.number;
      await close(file);
    }
    const replica = reopened(fileOf());
    await batches.follow(replica, BATCHES);
    await expectSame(replica, BATCHES, replica.final.batch.number);
  });

  it("keeps its page cache within the limit, no matter how many batches are not yet final [FOLLOWER-8]", async () => {
    const file = fileOf();
    const replica = begin(file);
    for (let number = 1n; number <= BATCHES; number++) {
      await batches.follow(replica, number);
      expect(file.cachedBytes).to.be.at.most(CACHE_BYTES);
    }
    expect([...replica.batches]).to.have.length(COUNT + 1);
    expect(replica.newest(3).map(({ batch }) => batch.number)).to.deep.equal([BATCHES - 2n, BATCHES - 1n, BATCHES]);
  });

  it("keeps its write-ahead log from growing with each save", async () => {
    const file = fileOf();
    const replica = begin(file);
    const sizes: number[] = [];
    for (let number = 1n; number <= BATCHES; number++) {
      await batches.follow(replica, number);
      await replica.save(true);
      sizes.push(statSync(join(directory, "state.sqlite-wal")).size);
    }
    expect(statSync(join(directory, "state.sqlite")).size).to.be.above(sizes[0] as number);
    // A save writes the changed pages only, which are not more than all.
    expect(Math.max(...sizes)).to.be.at.most(statSync(join(directory, "state.sqlite")).size * 2);
  });

  it("rebuilds the last finalized state when it is reopened with provesFinal (proofs of that state) on, and drops it with that option off", async () => {
    const without = fileOf({ provesFinal: false });
    const replica = begin(without);
    await batches.follow(replica, 9n);
    replica.finalize(3n);
    await replica.save(true);
    await close(without);
    const withFinal = fileOf();
    const again = reopened(withFinal);
    await again.save(true);
    await close(withFinal);
    const kept = fileOf();
    await expectSame(reopened(kept), 9n, 3n);
    await close(kept);
    expect(reopened(fileOf({ provesFinal: false })).settled).to.equal(undefined);
  });

  it("reopens at the last saved state if it was reset to an empty state but not saved since", async () => {
    const file = fileOf();
    const replica = begin(file);
    await batches.follow(replica, 6n);
    await replica.save(true);
    await batches.follow(begin(file), 2n);
    await expectSame(reopened(file), 6n, 0n);
  });

  it("throws FILE_UNUSABLE on save after a write error, and reopens at the last saved state", async () => {
    const file = fileOf();
    const replica = begin(file);
    await batches.follow(replica, 3n);
    await replica.save(true);
    await batches.follow(replica, 5n);
    expect(codeOf(() => file.begin(batches.at(2n)))).to.equal("FILE_UNUSABLE");
    const saving = replica.save(true).then(
      () => "saved",
      (error: unknown) => (error as RelayerError).code,
    );
    expect(await saving).to.equal("FILE_UNUSABLE");
    await expectSame(reopened(file), 3n, 0n);
  });

  it("throws on any use after it is closed, and keeps the last saved state", async () => {
    const file = fileOf();
    const replica = begin(file);
    await batches.follow(replica, 3n);
    await replica.save(true);
    await batches.follow(replica, 5n);
    await close(file);
    const going = batches.follow(replica, 8n).then(
      () => "went on",
      (error: Error) => error.message,
    );
    expect(await going).to.equal("cannot use the layer 2 state database, because it has already been closed");
    expect(() => file.open()).to.throw("cannot use the layer 2 state database, because it has already been closed");
    await expectSame(reopened(fileOf()), 3n, 0n);
  });

  it("can be closed twice, and leaves no write-ahead log behind", async () => {
    const file = fileOf();
    const replica = begin(file);
    await batches.follow(replica, 3n);
    await replica.save(true);
    await file.close();
    await file.close();
    expect(readdirSync(directory)).to.have.members(["lock.sqlite", "state.sqlite"]);
  });

  describe("opening an unusable database", () => {
    const path = (): string => join(directory, "state.sqlite");

    async function savedAndClosed(): Promise<void> {
      const file = fileOf();
      const replica = begin(file);
      await batches.follow(replica, 4n);
      await replica.save(true);
      await close(file);
    }

    it("throws STORE_LOCKED if the database is already open", () => {
      fileOf();
      expect(codeOf(() => fileOf())).to.equal("STORE_LOCKED");
    });

    it("throws STORE_INCOMPATIBLE for a database of another rollup, chain or program, and leaves it unchanged", async () => {
      await savedAndClosed();
      const before = readFileSync(path());
      for (const rollup of [
        { ...ROLLUP, rollup: `0x${"cd".repeat(20)}` },
        { ...ROLLUP, chainId: 56n },
      ]) {
        expect(codeOf(() => fileOf({ rollup }))).to.equal("STORE_INCOMPATIBLE");
      }
      expect(readFileSync(path()).equals(before)).to.equal(true);
      directory = temporaryFolder("replica-foreign-");
      const database = new DatabaseSync(path());
      database.exec("create table lanes (id integer)");
      database.close();
      expect(codeOf(() => fileOf())).to.equal("STORE_INCOMPATIBLE");
    });

    it("throws DATA_TOO_NEW if a newer version has migrated the database, and leaves it unchanged", async () => {
      await savedAndClosed();
      const database = new DatabaseSync(path());
      database.exec("insert into replica_schema_version values (1000, 'later'); drop table state");
      database.close();
      const before = readFileSync(path());
      expect(codeOf(() => fileOf())).to.equal("DATA_TOO_NEW");
      expect(readFileSync(path()).equals(before)).to.equal(true);
    });

    it("throws STORE_INCOMPATIBLE for the state of an earlier release, and leaves it unchanged", async () => {
      await savedAndClosed();
      const database = new DatabaseSync(path());
      database.exec("update replica_schema_version set name = '1.0'");
      database.close();
      const before = readFileSync(path());
      expect(codeOf(() => fileOf())).to.equal("STORE_INCOMPATIBLE");
      expect(readFileSync(path()).equals(before)).to.equal(true);
    });

    it("throws STATE_DAMAGED if the file is not a database", () => {
      writeFileSync(path(), "damaged".repeat(2_000));
      expect(codeOf(() => fileOf())).to.equal("STATE_DAMAGED");
    });

    it("throws STATE_DAMAGED if SQLite's own pages are corrupt", async () => {
      await savedAndClosed();
      const firstPageBytes = 4_096;
      writeFileSync(path(), readFileSync(path()).fill(0xff, firstPageBytes));
      expect(codeOf(() => reopened(fileOf()))).to.equal("STATE_DAMAGED");
    });

    it("throws STATE_DAMAGED if the stored state pages are corrupt", async () => {
      await savedAndClosed();
      const database = new DatabaseSync(path());
      database.exec("update pages set bytes = zeroblob(length(bytes))");
      database.close();
      expect(codeOf(() => reopened(fileOf()))).to.equal("STATE_DAMAGED");
    });

    it("throws STATE_DAMAGED if the stored state does not match the latest stored batch", async () => {
      await savedAndClosed();
      const database = new DatabaseSync(path());
      database.exec("delete from batches where number = 4");
      database.close();
      expect(codeOf(() => reopened(fileOf()))).to.equal("STATE_DAMAGED");
    });
  });
});
