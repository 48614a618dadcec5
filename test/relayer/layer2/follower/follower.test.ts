import { expect } from "chai";
import type { BatchPlace } from "../../../../relayer/layer2/follower/postingReader";
import { MemoryJournal } from "../../../../relayer/layer2/replica/journal";
import { MemoryStorage } from "../../../../relayer/layer2/replica/replicaStorage";
import { Follower } from "../../../../relayer/layer2/follower/follower";
import { INTERVAL, ScriptedBatches } from "../../../support/layer2/scriptedBatches";
import { NO_HALT } from "../../../../protocol/layer2/transition/gameClock";

const COUNT = 20;
/** Batches whose window is open at a time. */
const OPEN = 3;

describe("Follower: syncing from the rollup's first batch", () => {
  it("marks old batches as final while it catches up, so that it keeps at most one challenge period of batches [FOLLOWER-8]", async () => {
    const { signal } = new AbortController();
    const batches = await ScriptedBatches.of(5, COUNT);
    const journal = new MemoryJournal(batches.first);
    const replica = batches.replica(new MemoryStorage(batches.crypto, true).clear(), journal);
    const latest = batches.at(BigInt(COUNT));
    const block = { number: 1_000n, timestamp: latest.batch.postedAt };
    const kept: number[] = [];
    const node = new Follower({
      reader: { finalized: async () => block },
      view: {
        at: async () => ({ block, head: latest.batch, headHash: latest.hash }),
        movesHalt: async () => NO_HALT,
      },
      batches: {
        pathTo: async () => ({
          from: batches.first.hash,
          places: batches.made.map(({ batch, hash }) => ({ ...batch, hash })),
        }),
        read: async ({ number }: BatchPlace) => batches.made[Number(number) - 1],
      },
      queue: {
        sync: async () => undefined,
        entries: async (from: bigint, to: bigint) =>
          batches.made.flatMap(({ inputs }) => inputs.entries).slice(Number(from), Number(to)),
      },
      codes: { keepListed: async () => undefined },
      replica,
      constants: { challengeSeconds: BigInt(OPEN) * INTERVAL },
      emit: () => kept.push([...replica.batches].length),
    } as unknown as ConstructorParameters<typeof Follower>[0]);
    await node.step(signal);
    expect(node.isCurrent).to.equal(true);
    expect(replica.final.batch.number).to.equal(BigInt(COUNT - OPEN));
    expect(replica.settled?.state().root).to.deep.equal(replica.final.batch.state.root);
    // And the last final one.
    expect(Math.max(...kept)).to.equal(OPEN + 1);
  });
});
