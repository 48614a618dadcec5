import { stateHash, type StateHeader } from "../../../../protocol/layer2/batch";
import { crypto } from "../../../support/layer2/ledger";
import { Layer2, type Draft } from "../../../support/layer2/rollup";
import { ALICE, BOB, expectCaught, openScene, type Scene } from "../../../support/layer2/lies";

/** Three segments of one transfer each. */
async function threeTransfers({ draft, body }: Scene): Promise<Draft> {
  const transfer = { kind: "Transfer", from: ALICE.balance, to: BOB.balance, amount: 5n } as const;
  return draft([1n, 2n, 3n].map((nonce) => body([ALICE.number, transfer, nonce])));
}

/** Claims a different state after the last segment. */
function ending(draft: Draft, state: StateHeader): Draft {
  const claimed = stateHash(crypto, state);
  const segments = draft.segments.map((segment, i) =>
    i + 1 === draft.segments.length ? { ...segment, claimed } : segment,
  );
  return { ...draft, segments, state };
}

describe("Rollup challenger: batches that claim a wrong state", () => {
  for (const [position, segment] of Object.entries({ first: 0, middle: 1, last: 2 })) {
    it(`proves fraud if the state root after the ${position} segment is wrong`, async () => {
      const scene = await openScene();
      const posted = await scene.layer2.post(Layer2.lie(await threeTransfers(scene), segment));
      await expectCaught(scene, posted, segment);
    });
  }

  it("proves fraud if the state root of a single-segment batch is wrong", async () => {
    const scene = await openScene();
    const posted = await scene.layer2.post(Layer2.lie(await scene.draft([scene.body()]), 0));
    await expectCaught(scene, posted, 0);
  });

  it("proves fraud if a middle segment claims a hash that matches no state", async () => {
    const scene = await openScene();
    const draft = await threeTransfers(scene);
    const segments = draft.segments.map((segment, i) =>
      i === 1 ? { ...segment, claimed: crypto.keccak256(segment.claimed) } : segment,
    );
    await expectCaught(scene, await scene.layer2.post({ ...draft, segments }), 1);
  });

  it("proves fraud if the claimed index of the state tree's next free leaf is wrong", async () => {
    const scene = await openScene();
    const draft = await threeTransfers(scene);
    const posted = await scene.layer2.post(ending(draft, { ...draft.state, nextLeaf: draft.state.nextLeaf + 1 }));
    await expectCaught(scene, posted, 2);
  });

  it("proves fraud if the batch claims to have consumed an L1 queue entry that it did not process", async () => {
    const scene = await openScene();
    await scene.layer2.deposit(ALICE.number, 77n);
    const draft = await threeTransfers(scene);
    const posted = await scene.layer2.post(ending(draft, { ...draft.state, queue: draft.state.queue + 1n }));
    await expectCaught(scene, posted, 2);
  });

  it("proves fraud in the second of two batches, and leaves the first in place", async () => {
    const scene = await openScene();
    await scene.layer2.post(await threeTransfers(scene));
    const posted = await scene.layer2.post(Layer2.lie(await scene.draft([scene.body()]), 0));
    await expectCaught(scene, posted, 0);
  });

  it("proves fraud in a batch that later batches build on, which rolls them back too [FOLLOWER-3]", async () => {
    const scene = await openScene();
    const { layer2, draft, body } = scene;
    const lie = await layer2.post(Layer2.lie(await draft([body()]), 0));
    await layer2.post(await draft([body()]));
    await expectCaught(scene, lie, 0);
  });

  it("proves fraud if the final state root is wrong by a single bit", async () => {
    const scene = await openScene();
    const draft = await threeTransfers(scene);
    const root = Uint8Array.from(draft.state.root);
    root[31] = (root[31] as number) ^ 1;
    await expectCaught(scene, await scene.layer2.post(ending(draft, { ...draft.state, root })), 2);
  });
});
