import { expect } from "chai";
import { ZeroHash, hexlify } from "ethers";
import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { batchHash } from "../../../../../protocol/layer2/batch";
import { Ledger } from "../../../../../protocol/layer2/ledger/ledger";
import { firstBatch } from "../../../../../relayer/layer2/contract/rollupCalls";
import type { Follower } from "../../../../../relayer/layer2/follower/follower";
import type { QueueReader } from "../../../../../relayer/layer2/follower/queueReader";
import { readSnapshot } from "../../../../../relayer/layer2/follower/snapshots/snapshot";
import { SnapshotFiles } from "../../../../../relayer/layer2/follower/snapshots/snapshotFiles";
import { crypto } from "../../../../support/layer2/ledger";
import { expectToSurvivePowerLoss } from "../../../../support/powerLoss";
import { temporaryFolder } from "../../../../support/temporaryFolder";

const ROLLUP = { chainId: 31_337n, rollup: `0x${"ab".repeat(20)}` };
const DIRECTORY = "data/snapshots";
const { signal } = new AbortController();

/** Lets `files` write the snapshot of a follower whose last final batch has this number. */
function keep(files: SnapshotFiles, number: bigint): Promise<void> {
  const settled = new Ledger(crypto);
  settled.append({ kind: "Balance", account: 1, asset: 0, amount: number });
  settled.commit(0n);
  const { root, nextLeaf, queue, work } = settled.state();
  const batch = { ...firstBatch({ number: 4n, timestamp: number }), number, state: { root, nextLeaf, queue, work } };
  const final = { batch, hash: hexlify(batchHash(crypto, batch)) };
  const node = { replica: { final, settled }, at: { head: { queueLength: 0n }, block: { number: 5n } } } as Follower;
  const emptyQueue: Pick<QueueReader, "entries"> = { entries: async () => [] };
  return files.keep(ROLLUP, { node, queue: emptyQueue as QueueReader, emit: () => undefined }, signal);
}

describe("SnapshotFiles", () => {
  it("serves the newest complete snapshot after a power loss at any point [FOLLOWER-6]", () =>
    expectToSurvivePowerLoss<bigint | undefined>({
      initial: undefined,
      async run(disk) {
        const files = new SnapshotFiles(join(disk.root, DIRECTORY), 0n, disk);
        for (const number of [1n, 2n, 3n]) await disk.change(number, () => keep(files, number));
      },
      async recover(root) {
        const bytes = await new SnapshotFiles(join(root, DIRECTORY), 0n).newest();
        if (bytes === undefined) return undefined;
        const snapshot = await readSnapshot(bytes, [new Ledger(crypto)], async () => true);
        return snapshot.batch.number;
      },
    }));

  it("deletes its own old snapshots, but none that is newer, of an unknown format or unreadable", async () => {
    const directory = temporaryFolder("snapshots-");
    const pathOf = (number: number): string => join(directory, `${number}-${ZeroHash}.snapshot`);
    writeFileSync(pathOf(1), "COSL2/2\n");
    writeFileSync(pathOf(2), "COSL2/1\r\n");
    mkdirSync(pathOf(3));
    const files = new SnapshotFiles(directory, 0n);
    for (const number of [4n, 5n, 6n]) await keep(files, number);
    expect(readdirSync(directory).map((name) => Number.parseInt(name))).to.have.members([1, 2, 3, 5, 6]);
  });
});
