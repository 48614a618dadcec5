import { expect } from "chai";
import { ZeroHash, concat, dataSlice, getBytes, hexlify, id, keccak256 } from "ethers";
import { rootOf } from "../../../../protocol/layer2/ledger/tree";
import { encodeL1QueueEntry } from "../../../../protocol/layer2/transactions/l1QueueEntries";
import {
  TRANSACTIONS,
  encodeTransaction,
  type Transaction,
} from "../../../../protocol/layer2/transactions/transactions";
import { NO_HALT } from "../../../../protocol/layer2/transition/gameClock";
import { RESULT } from "../../../../protocol/layer2/transition/result";
import type { WitnessStruct } from "../../../../typechain-types/contracts/layer2/RollupVerifier";
import { scripted } from "../../../support/contracts/gamesFixture";
import { TIME, crypto, digests } from "../../../support/layer2/ledger";
import {
  ALLOWANCE,
  BOB,
  CAROLS_SWORDS,
  DEADLINE,
  DORA,
  GAME,
  LISTING,
  MANY_SWORDS,
  MARKET,
  NEXT,
  SWORD,
  SWORDS,
  Scene,
  addressOf,
  buyOf,
  depositOf,
  grantOf,
  joinOf,
  leaveOf,
  moveOf,
  offerOf,
  openOf,
  settleOf,
  timeOutOf,
  transferOf,
  withdrawalOf,
  type Queued,
} from "../../../support/layer2/scene";
import { deployVerifier } from "../../../support/layer2/verifierCall";
import type { Comparison } from "../../../support/layer2/twins";
import { scaled } from "../../../support/operationCount";

/** An unused leaf. Every segment reads it, so it is the last leaf of every witness. */
const UNUSED = 1_000;
/** A leaf that has the type of a market and none of its fields. */
const SHORT_MARKET = "0x0b";
const OVER = scripted("finish", "nothing", [2_500, 7_500]);

type Setup = (scene: Scene) => Promise<unknown>;
const none: Setup = async () => undefined;
const keyed: Setup = (scene) => scene.apply(grantOf({ scope: 7 }));
const offered: Setup = (scene) => scene.apply(offerOf());
const waiting: Setup = (scene) => scene.apply(openOf({ item: SWORDS, players: 3 }));
const late: Setup = async (scene) => {
  await scene.start(scripted("nothing", "finish", [0, 10_000]));
  scene.time = DEADLINE + 901n;
};

/** A transaction of each kind, with the setup after which it is applied. */
const CASES: readonly (readonly [Setup, Transaction])[] = [
  [keyed, { ...transferOf(), signerSlot: 1 }],
  [none, { kind: "TransferToNew", from: 2, to: addressOf(DORA), amount: 1n }],
  [none, { kind: "OpenBalance", account: 1, asset: 1 }],
  [none, withdrawalOf()],
  [none, { kind: "ItemMint", allowance: ALLOWANCE, to: 3, amount: 1n }],
  [offered, { kind: "ItemTransfer", item: SWORDS, to: 5, into: CAROLS_SWORDS, amount: 1n }],
  [offered, { kind: "ItemBurn", item: SWORDS, amount: 1n }],
  [keyed, { kind: "ChangeOwner", account: 1, to: addressOf(DORA) }],
  [none, { kind: "ItemWithdraw", item: SWORDS, amount: 10n, receiver: addressOf(DORA) }],
  [keyed, grantOf({ slot: 2 })],
  [keyed, { kind: "RevokeKey", account: 1, slot: 1 }],
  [none, openOf({ item: SWORDS, guests: addressOf(BOB) })],
  [waiting, joinOf({ item: MANY_SWORDS })],
  [waiting, leaveOf()],
  [(scene) => scene.start(), moveOf()],
  [late, timeOutOf()],
  [(scene) => scene.start(OVER), settleOf()],
  [(scene) => scene.apply(offerOf(), buyOf()), { kind: "CollectFees", leaf: MARKET }],
  [none, offerOf()],
  [offered, buyOf()],
  [(scene) => keyed(scene).then(() => scene.start()), { kind: "GiveSeat", session: NEXT, player: 0, slot: 1 }],
];

const ITEMS = { queuedAt: TIME, to: addressOf(0), account: 1, id: SWORD, amount: 1n };
const ENTRIES: Readonly<Record<Exclude<Queued["kind"], "Forced">, (scene: Scene) => Queued>> = {
  Deposit: () => depositOf(0, { balance: 2 }),
  ItemDeposit: () => ({ kind: "ItemDeposit", ...ITEMS }),
  Allow: () => ({ kind: "Allow", ...ITEMS }),
  ListGame: (scene) => scene.gameListing(2n),
  ListItem: () => ({ ...LISTING, market: MARKET, feeBps: 100 }),
  CloseGame: () => ({ kind: "CloseGame", queuedAt: TIME, game: GAME, gameId: 1n }),
  ReopenGame: () => ({ kind: "ReopenGame", queuedAt: TIME, game: GAME, gameId: 1n }),
};

type Call = Comparison["call"];

/**
 * Applies an L1 queue entry in both implementations without keeping the result, and returns the verifier's arguments.
 * @param surplus Leaves that the witness contains although the segment does not read them.
 */
async function callOf({ twins, ledger, time }: Scene, entry: Queued, surplus: readonly number[] = []): Promise<Call> {
  const entries = [encodeL1QueueEntry(entry)];
  const parts = [encodeTransaction({ kind: "CollectFees", leaf: UNUSED })];
  const segment = { wanted: 1, entries, parts, time, queueTime: time, movesHalt: NO_HALT, leftBehind: 0 };
  const { call, undo, difference, results } = await twins.execute(ledger, segment, { digests, crypto }, surplus);
  ledger.revert(undo);
  expect([difference, results[0]]).to.deep.equal([undefined, RESULT.Applied]);
  return call;
}

/** Yields witnesses with one leaf emptied, invented, cut, lengthened, retyped or changed, or with a wrong sibling. */
function* forgeriesOf(witness: WitnessStruct): Generator<WitnessStruct> {
  const { leaves, siblings } = witness;
  for (const [at, leaf] of leaves.map((each) => hexlify(each)).entries()) {
    const forged = leaf === "0x" ? [SHORT_MARKET] : ["0x", ...variantsOf(leaf)];
    // A short run tries every other forgery of a leaf, and the remaining ones with the next leaf.
    const some = forged.filter((_, index) => forged.length === 1 || (at + index) % 2 === 0);
    for (const bytes of scaled(some, forged)) yield { ...witness, leaves: leaves.with(at, bytes) };
  }
  yield { ...witness, siblings: siblings.with(0, id("forged")) };
}

const variantsOf = (leaf: string): readonly string[] => [
  dataSlice(leaf, 0, 1),
  concat([leaf, new Uint8Array(65)]),
  concat(["0xff", dataSlice(leaf, 1)]),
  concat([leaf.slice(0, -2), leaf.endsWith("ff") ? "0x00" : "0xff"]),
];

/** Returns the name of the error with which the verifier rejects a witness. */
const errorOf = ({ twins }: Scene, [state, context, body]: Call, witness: WitnessStruct) =>
  twins.errorOf([state, context, body, witness]);

async function expectVerifiedFirst(scene: Scene, entry: Queued): Promise<void> {
  // The result must not depend on which true leaves are next to the used ones in memory.
  await callOf(scene, entry, [...Array(scene.ledger.nextLeaf + 3).keys()]);
  const call = await callOf(scene, entry);
  // Without the entry, the first step of the execution reverts. Any other error was thus raised before it.
  const witness = { ...call[3], entries: [] };
  expect(await errorOf(scene, call, witness)).to.equal("L1QueueEntryMissing");
  for (const forged of forgeriesOf(witness)) {
    expect(await errorOf(scene, call, forged), forged.leaves.map((leaf) => hexlify(leaf)).join()).to.equal("WrongRoot");
  }
}

describe("Rollup verifier: forged Merkle witnesses", () => {
  it("has a forged-witness test case for every transaction type", () => {
    expect(CASES.map(([, { kind }]) => kind)).to.have.members(Object.keys(TRANSACTIONS));
  });

  for (const [setup, transaction] of CASES) {
    it(`rejects a forged witness with WrongRoot before executing a transaction of type ${transaction.kind} [ROLLUP-15]`, async () => {
      const scene = await Scene.open();
      await setup(scene);
      await expectVerifiedFirst(scene, scene.forced(transaction));
    });
  }

  for (const [kind, entryOf] of Object.entries(ENTRIES)) {
    it(`rejects a forged witness with WrongRoot before executing an L1 queue entry of type ${kind} [ROLLUP-15]`, async () => {
      const scene = await Scene.open();
      await expectVerifiedFirst(scene, entryOf(scene));
    });
  }

  it("rejects a witness with omitted, duplicated, reordered or misplaced leaves before executing anything [ROLLUP-15]", async () => {
    const scene = await Scene.open();
    const call = await callOf(scene, scene.forced(transferOf()));
    const { indices, leaves, siblings } = call[3];
    for (const [error, change] of [
      ["SiblingsLeft", { indices: indices.slice(0, -1), leaves: leaves.slice(0, -1) }],
      ["SiblingsMissing", { siblings: siblings.slice(1) }],
      ["LeavesUnpaired", { leaves: leaves.slice(1) }],
      ["LeavesNotAscending", { indices: [indices[0]!, ...indices], leaves: ["0x", ...leaves] }],
      ["LeavesNotAscending", { indices: indices.toReversed(), leaves: leaves.toReversed() }],
      ["WrongRoot", { leaves: leaves.toReversed() }],
      ["WrongRoot", { indices: indices.with(0, 0) }],
    ] as const) {
      const forged = { ...call[3], entries: [], ...change } as WitnessStruct;
      expect(await errorOf(scene, call, forged)).to.equal(error);
    }
  });

  it("reverts with LeafTooShort instead of writing past the end of a truncated leaf, even if the root contains it", async () => {
    const scene = await Scene.open();
    const [state, context] = await callOf(scene, depositOf(0));
    const body = concat(["0x00", encodeTransaction({ kind: "CollectFees", leaf: 2 })]);
    // The two leaves are each other's siblings, and the rest of the tree is empty.
    const indices = [2, 3];
    const siblings = Array<string>(31).fill(ZeroHash);
    const market = concat([SHORT_MARKET, new Uint8Array(71).fill(1)]);
    const hashes = [keccak256(market), ZeroHash].map((hash) => getBytes(hash));
    const root = rootOf(
      crypto.keccak256,
      indices,
      hashes,
      siblings.map((hash) => getBytes(hash)),
    ) as Uint8Array;
    const witness = { indices, leaves: [market, "0x"], siblings, entries: [] };
    const invalid = { ...state, root: hexlify(root), nextLeaf: 3 };
    const verifier = await deployVerifier();
    await expect(verifier.execute(invalid, context, body, witness))
      .to.be.revertedWithCustomError(verifier, "LeafTooShort")
      .withArgs(72, 73);
  });
});
