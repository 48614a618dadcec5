import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { hexlify } from "ethers";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import type { FollowerEvent } from "../../../../relayer/layer2/follower/followerEvents";
import { KzgThreads } from "../../../../relayer/layer2/kzg/kzgThreads";
import type { NodePeer } from "../../../../relayer/layer2/peers/nodePeer";
import { ReplicaFile } from "../../../../relayer/layer2/replica/replicaFile";
import { firstBatch } from "../../../../relayer/layer2/contract/rollupCalls";
import { RollupRunner, type RollupDeps } from "../../../../relayer/layer2/runFollower";
import { SnapshotFiles } from "../../../../relayer/layer2/follower/snapshots/snapshotFiles";
import { Store } from "../../../../relayer/store/store";
import { systemClock } from "../../../../runtime/systemClock";
import { crypto } from "../../../support/layer2/ledger";
import { PARAMS, bodyOf } from "../../../support/layer2/rollup";
import { ALICE, BOB, openScene, type Scene } from "../../../support/layer2/lies";
import { InProcessReader } from "../../../support/layer2/adversary";
import { PeerList } from "../../../../relayer/role/peerList";
import { RelayerError } from "../../../../runtime/errors";
import { until } from "../../../support/until";

describe("RollupRunner: starting a rollup follower", () => {
  let directory: string;

  beforeEach(() => {
    directory = mkdtempSync(join(tmpdir(), "node-"));
  });
  afterEach(() => rmSync(directory, { recursive: true, force: true }));

  /** Follows until it has reached the latest batch, then ends. */
  async function followed(
    { fixture, layer2 }: Scene,
    snapshots: SnapshotFiles,
    peers: readonly NodePeer[] = [],
    more: Partial<Pick<RollupDeps, "snapshotMs" | "storage" | "peersListed" | "peers" | "reader" | "clock">> = {},
  ): Promise<{ readonly runner: RollupRunner; readonly events: readonly FollowerEvent[] }> {
    const events: FollowerEvent[] = [];
    const reader = new InProcessReader() as unknown as RollupDeps["reader"];
    const store = await Store.open({ sqlite: ":memory:" });
    const runner = new RollupRunner({
      rollup: { chainId: 31_337n, rollup: (await fixture.rollup.getAddress()).toLowerCase() },
      gateway: await fixture.gateway.getAddress(),
      startBlock: fixture.beginning.blockNumber,
      pollMs: 10,
      reader,
      store,
      crypto,
      blobProver: new KzgThreads(1),
      clock: systemClock,
      emit: (event) => events.push(event),
      peers: () => peers,
      snapshots,
      ...more,
    });
    const ending = new AbortController();
    const running = runner.run(ending.signal);
    const { hash } = layer2.latest;
    const said = (): string =>
      events.map((event) => `${event.kind} ${"error" in event ? String(event.error) : ""}`).join();
    // The snapshot is written in the same poll, after the step.
    await until(
      "the node has caught up with the latest batch",
      () => runner.node?.replica.at.hash === hash && runner.node.isCurrent,
      { details: said },
    );
    ending.abort();
    await running;
    await store.close();
    return { runner, events };
  }

  it("starts from a peer's newest snapshot of a final batch, and reaches the same state root", async () => {
    const scene = await openScene();
    const { layer2, draft, body } = scene;
    await layer2.deposit(ALICE.number, 31n, ALICE.balance);
    await time.increase(PARAMS.challengeSeconds);
    const first = new SnapshotFiles(join(directory, "first"), 3_600n);
    const { runner: old } = await followed(scene, first);
    expect(await first.paths()).to.have.length(1);
    expect(old.node?.replica.final.batch.number).to.equal(3n);

    const transfer = { kind: "Transfer", from: ALICE.balance, to: BOB.balance, amount: 9n } as const;
    await layer2.post(await draft([bodyOf(layer2, 1), body([ALICE.number, transfer, 1n])]));
    // An endpoint would no longer have the entry's log: the snapshot contains it.
    const peer = { publicUrl: "memory", snapshot: () => first.newest() } as unknown as NodePeer;
    const { runner, events } = await followed(scene, new SnapshotFiles(join(directory, "second"), 3_600n), [peer]);
    expect(events.flatMap((event) => (event.kind === "batch_applied" ? [event.number] : []))).to.deep.equal([4n]);
    const { replica } = runner.node!;
    expect(hexlify(replica.ledger.state().root)).to.equal(hexlify(layer2.ledger.state().root));
    expect(hexlify(replica.settled!.state().root)).to.equal(layer2.batches[2]!.batch.state.root);
    expect(replica.prove(BOB.balance, "final")?.batch.number).to.equal(3n);
    expect(replica.prove(BOB.balance, "latest")?.batch.number).to.equal(4n);
  });

  /** Returns a peer whose snapshot holds the rollup's latest batch. */
  async function peerWithSnapshot(scene: Scene): Promise<NodePeer> {
    await time.increase(PARAMS.challengeSeconds);
    const files = new SnapshotFiles(join(directory, "peer"), 3_600n);
    await followed(scene, files);
    return { publicUrl: "memory", snapshot: () => files.newest() } as unknown as NodePeer;
  }

  it("waits for the list of registered peers, so that it starts from their snapshot instead of re-executing batches", async () => {
    const scene = await openScene();
    const peer = await peerWithSnapshot(scene);
    const list = new PeerList({ peers: { static: [], fromRegistry: true }, api: { publicUrl: undefined }, chains: [] });
    const { events } = await followed(scene, new SnapshotFiles(directory, 3_600n), [], {
      peers: list.madeBy(() => peer),
      peersListed: (signal) => {
        setImmediate(() => list.announce([peer.publicUrl]));
        return list.listed(signal);
      },
    });
    expect(events.filter(({ kind }) => kind === "batch_applied")).to.be.empty;
  });

  it("asks its peers for a snapshot again if none had one and the old batches are unavailable", async () => {
    const scene = await openScene();
    const peer = await peerWithSnapshot(scene);
    const reader = new InProcessReader() as unknown as RollupDeps["reader"];
    const fromBody = reader.fromBody.bind(reader);
    let failures = 0;
    reader.fromBody = async (number, ...rest) => {
      if (number === scene.fixture.beginning.blockNumber) return fromBody(number, ...rest);
      failures += 1;
      throw new RelayerError("DATA_UNAVAILABLE", "the block was pruned", { retriable: true });
    };
    const { runner } = await followed(scene, new SnapshotFiles(directory, 3_600n), [], {
      reader,
      peers: () => (failures === 0 ? [] : [peer]),
      clock: { ...systemClock, monotonic: () => failures * 3_600_000 },
    });
    expect(runner.node?.replica.final.hash).to.equal(scene.layer2.latest.hash);
  });

  it("resumes from its saved state after a restart, and discards a saved state from another chain [FOLLOWER-7]", async () => {
    const scene = await openScene();
    const { fixture, layer2, draft, body } = scene;
    const rollup = { chainId: 31_337n, rollup: (await fixture.rollup.getAddress()).toLowerCase() };
    const options = { rollup, provesFinal: true, cacheBytes: 1_000_000, crypto, clock: systemClock };
    const restarted = async (): Promise<{ readonly executed: readonly bigint[]; readonly rejected: number }> => {
      const storage = new ReplicaFile({ ...options, directory: join(directory, "state") });
      try {
        const files = new SnapshotFiles(join(directory, "none"), 3_600n);
        const { runner, events } = await followed(scene, files, [], { storage });
        expect(hexlify(runner.node!.replica.ledger.state().root)).to.equal(layer2.latest.batch.state.root);
        return {
          executed: events.flatMap((event) => (event.kind === "batch_applied" ? [event.number] : [])),
          rejected: events.filter(({ kind }) => kind === "snapshot_rejected").length,
        };
      } finally {
        await storage.close();
      }
    };
    expect(await restarted()).to.deep.equal({ executed: [1n, 2n, 3n], rejected: 0 });
    const transfer = { kind: "Transfer", from: ALICE.balance, to: BOB.balance, amount: 9n } as const;
    await layer2.post(await draft([body([ALICE.number, transfer, 1n])]));
    expect(await restarted()).to.deep.equal({ executed: [4n], rejected: 0 });

    // The same contract on a chain that began again: batch 0 is in another block.
    const file = new ReplicaFile({ ...options, directory: join(directory, "state") });
    const first = firstBatch({ number: 1n, timestamp: 1n });
    file.clear();
    const journal = file.begin({ batch: first, hash: `0x${"ab".repeat(32)}` });
    await journal.save();
    await file.close();
    expect(await restarted()).to.deep.equal({ executed: [1n, 2n, 3n, 4n], rejected: 1 });
  });

  it("rejects a corrupt snapshot, and re-executes all batches from the start [FOLLOWER-6]", async () => {
    const scene = await openScene();
    const files = new SnapshotFiles(directory, 3_600n);
    writeFileSync(join(directory, `9-0x${"ab".repeat(32)}.snapshot`), "COSL2/1\nnothing");
    const { events } = await followed(scene, files);
    const kinds = events.map(({ kind }) => kind);
    expect(kinds.filter((kind) => kind === "snapshot_rejected")).to.have.length(1);
    expect(kinds.filter((kind) => kind === "batch_applied")).to.have.length(3);
  });

  it("skips snapshots in a newer file format without deleting them [FOLLOWER-6]", async () => {
    const scene = await openScene();
    await time.increase(PARAMS.challengeSeconds);
    const newer = Buffer.from("COSL2/2\nof a later program");
    const paths = [7, 8, 9].map((number) => join(directory, `${number}-0x${"ab".repeat(32)}.snapshot`));
    for (const path of paths) writeFileSync(path, newer);
    const peer = { publicUrl: "newer", snapshot: async () => Readable.from([newer]) } as unknown as NodePeer;
    const files = new SnapshotFiles(directory, 3_600n);
    const { events } = await followed(scene, files, [peer]);
    const skipped = events.flatMap((event) => (event.kind === "snapshot_rejected" ? [event.reason] : []));
    expect(skipped.filter((reason) => reason.includes("newer version"))).to.have.length(4);
    expect(events.filter(({ kind }) => kind === "batch_applied")).to.have.length(3);
    expect(await files.paths())
      .to.include.members(paths)
      .and.have.lengthOf(4);
  });

  it("times out a peer whose snapshot download stalls, and re-executes the batches instead", async () => {
    const scene = await openScene();
    const snapshot = async function* (signal: AbortSignal): AsyncGenerator<Uint8Array> {
      for (const byte of Buffer.from("COSL2/1\n")) yield Uint8Array.of(byte);
      await new Promise((_, reject) => signal.addEventListener("abort", () => reject(signal.reason as Error)));
    };
    const peer = {
      publicUrl: "slow",
      snapshot: async (signal: AbortSignal) => snapshot(signal),
    } as unknown as NodePeer;
    const { events } = await followed(scene, new SnapshotFiles(directory, 3_600n), [peer], { snapshotMs: 50 });
    expect(events.flatMap((event) => (event.kind === "snapshot_rejected" ? [event.source] : []))).to.deep.equal([
      "slow",
    ]);
    expect(events.filter(({ kind }) => kind === "batch_applied")).to.have.length(3);
  });
});
