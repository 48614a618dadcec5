import { expect } from "chai";
import { hexlify } from "ethers";
import { createReadStream, readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { batchHash, type Batch } from "../../../../../protocol/layer2/batch";
import { MAX_STATE_BYTES } from "../../../../../protocol/game/gameCall";
import { FREE_SEAT } from "../../../../../protocol/layer2/ledger/leaves";
import { Ledger } from "../../../../../protocol/layer2/ledger/ledger";
import { firstBatch } from "../../../../../relayer/layer2/contract/rollupCalls";
import {
  readSnapshot,
  writeSnapshot,
  type SnapshotHeader,
} from "../../../../../relayer/layer2/follower/snapshots/snapshot";
import { crypto, player } from "../../../../support/layer2/ledger";
import { codeOf } from "../../../../support/expectError";
import { temporaryFolder } from "../../../../support/temporaryFolder";

const ROLLUP = { chainId: 31_337n, rollup: `0x${"ab".repeat(20)}` };

/** A ledger with leaves of every length, and an empty one between them. */
function sample(): { readonly ledger: Ledger; readonly batch: Batch; readonly entries: readonly Uint8Array[] } {
  const ledger = new Ledger(crypto);
  for (let number = 0; number < 5_000; number++) {
    ledger.append({ kind: "Balance", account: number, asset: 0, amount: BigInt(number) });
  }
  const session = { game: 1, stake: 5n, players: 8, joined: 8, phase: 1, moveSeconds: 7_200, lifeSeconds: 720_000 };
  const times = { deadline: 0n, endsBy: 0n, opening: 0n, startBy: 0n, extensions: 0 };
  const table = { seats: Array.from({ length: 8 }, () => FREE_SEAT), guests: new Uint8Array(), items: [] };
  ledger.append({ kind: "Session", ...session, ...times, ...table, state: new Uint8Array(MAX_STATE_BYTES).fill(7) });
  const owner = player(1).address;
  ledger.append({
    kind: "Exit",
    owner,
    asset: 0,
    amount: 1n,
    receiver: owner,
    fee: 0n,
    fillDeadline: 0n,
    account: 1,
    nonce: 0n,
  });
  ledger.put(17, undefined);
  ledger.commit(3n);
  const { root, nextLeaf, queue, work } = ledger.state();
  const batch = {
    ...firstBatch({ number: 4n, timestamp: 1_000n }),
    number: 9n,
    state: { root, nextLeaf, queue, work },
  };
  return { ledger, batch, entries: [Uint8Array.of(1, 2, 3), new Uint8Array(300).fill(9)] };
}

async function* pieces(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += 1_000) yield bytes.subarray(at, at + 1_000);
}

describe("Rollup state snapshots", () => {
  let directory: string;
  let path: string;
  const { ledger, batch, entries } = sample();
  const hash = hexlify(batchHash(crypto, batch));
  const trusts = (header: SnapshotHeader): Promise<boolean> => Promise.resolve(header.hash === hash);

  before(async () => {
    directory = temporaryFolder("snapshot-");
    path = join(directory, "state");
    await writeSnapshot(path, { ...ROLLUP, batch, hash, queueBlock: 77n }, ledger, entries);
  });

  it("leaves no partial file behind if writing fails", async () => {
    const tooLong = new Uint8Array(65_536);
    const writing = writeSnapshot(`${path}-2`, { ...ROLLUP, batch, hash, queueBlock: 77n }, ledger, [tooLong]);
    expect(await writing.catch((error: unknown) => error)).to.be.instanceOf(RangeError);
    expect(readdirSync(directory).filter((name) => /partial|-2/.test(name))).to.deep.equal([]);
  });

  it("restores the same state into several ledgers at once, and returns the pending L1 queue entries", async () => {
    const ledgers = [new Ledger(crypto), new Ledger(crypto)];
    const snapshot = await readSnapshot(createReadStream(path), ledgers, trusts);
    expect(snapshot.batch).to.deep.equal(batch);
    expect([snapshot.chainId, snapshot.rollup, snapshot.queueBlock]).to.deep.equal([31_337n, ROLLUP.rollup, 77n]);
    expect([...snapshot.queued]).to.deep.equal([
      [3n, entries[0]],
      [4n, entries[1]],
    ]);
    for (const read of ledgers) {
      expect(read.state()).to.deep.equal(ledger.state());
      expect(read.leaf(5_001)).to.deep.equal(ledger.leaf(5_001));
      expect(read.bytes(17)).to.equal(undefined);
      expect(read.prove(40)).to.deep.equal(ledger.prove(40));
    }
  });

  it("throws SNAPSHOT_REJECTED before reading any state if the snapshot's batch is not trusted [FOLLOWER-6]", async () => {
    const read = new Ledger(crypto);
    const reading = readSnapshot(createReadStream(path), [read], () => Promise.resolve(false));
    expect(await codeOf(reading)).to.equal("SNAPSHOT_REJECTED");
    expect(read.nextLeaf).to.equal(1);
  });

  for (const [what, spoil] of Object.entries<(bytes: Buffer) => Uint8Array>({
    "does not start with the snapshot format's magic bytes": (bytes) => bytes.fill(0, 0, 4),
    "is truncated": (bytes) => bytes.subarray(0, -40),
    "has a corrupted state leaf": (bytes) => bytes.fill(0xee, 3_000, 3_001),
    "has a corrupted L1 queue entry": (bytes) => bytes.fill(0xee, bytes.length - 100, bytes.length - 99),
    "has a wrong checksum": (bytes) => bytes.fill(0, bytes.length - 1),
    "has a malformed header": (bytes) => bytes.fill(0x7b, 13, 40),
  })) {
    it(`throws SNAPSHOT_REJECTED for a file that ${what}`, async () => {
      const bytes = spoil(Buffer.from(readFileSync(path)));
      expect(await codeOf(readSnapshot(pieces(bytes), [new Ledger(crypto)], trusts))).to.equal("SNAPSHOT_REJECTED");
    });
  }

  it("throws DATA_TOO_NEW for a newer format version, whatever the rest of the file contains", async () => {
    for (const start of ["COSL2/2\n", "COSL2/10\n"]) {
      const bytes = Buffer.from(start.padEnd(64, "?"));
      expect(await codeOf(readSnapshot(pieces(bytes), [], trusts))).to.equal("DATA_TOO_NEW");
    }
  });

  it("throws SNAPSHOT_REJECTED without reading further if a state leaf or queue entry declares an oversized length", async () => {
    const bytes = readFileSync(path);
    const lastEntry = bytes.length - 32 - 302;
    const firstLeaf = 12 + bytes.readUInt32BE(8);
    for (const at of [firstLeaf + 4, lastEntry]) {
      const spoilt = Buffer.from(bytes);
      spoilt.writeUInt16BE(0xffff, at);
      let read = 0;
      const endless = async function* (): AsyncGenerator<Uint8Array> {
        yield spoilt.subarray(0, at + 2);
        for (; read < 70; read++) yield new Uint8Array(1_000);
      };
      expect(await codeOf(readSnapshot(endless(), [new Ledger(crypto)], trusts))).to.equal("SNAPSHOT_REJECTED");
      expect(read).to.equal(0);
    }
  });
});
