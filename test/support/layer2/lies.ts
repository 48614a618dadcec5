import { loadFixture, mine } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { getBytes } from "ethers";
import { ethers } from "hardhat";
import { FORBIDDEN } from "../../../protocol/layer2/work";
import type { Leaf, LeafKind } from "../../../protocol/layer2/ledger/leaves";
import type { Ledger } from "../../../protocol/layer2/ledger/ledger";
import type { RulesResult, RulesCall } from "../../../protocol/layer2/transition/rulesCall";
import type { Transaction } from "../../../protocol/layer2/transactions/transactions";
import { deployPureRules } from "../games/pureRules";
import { NEVER, OPEN_TABLE, player } from "./ledger";
import {
  Layer2,
  PARAMS,
  bodyOf,
  commit,
  deployRollup,
  hashOf,
  type Draft,
  type PostedBatch,
  type RollupFixture,
} from "./rollup";
import { ChallengerRig, PAYOUT } from "./adversary";

/** Leaves of the players, in the order in which the entries create them. */
export const ALICE = { number: 0, account: 1, balance: 2 } as const;
export const BOB = { number: 1, account: 3, balance: 4 } as const;
export const GAME = 5;
export const SESSION = 6;
export const FUNDS = 1_000_000n;
export const WAGER = 1_000n;

const BURNED = "0x000000000000000000000000000000000000dEaD";

/** Board of the sample's tic-tac-toe: one bit per cell and player. */
function board(state: Uint8Array): { readonly first: number; readonly second: number } {
  const value = ((state[0] as number) << 16) | ((state[1] as number) << 8) | (state[2] as number);
  return { first: value & 511, second: (value >> 9) & 511 };
}

/** Answers of tic-tac-toe without its refusals: honest posters follow the rules. */
export function resultOf(call: RulesCall): RulesResult {
  if (call.call === "start") return { state: new Uint8Array(3) };
  if (call.call !== "play") return { over: false, shareBps: [5_000n, 5_000n] };
  const { first, second } = board(call.state);
  const cell = 1 << (call.move[0] as number);
  const value = call.player === 0 ? first | cell | (second << 9) : first | ((second | cell) << 9);
  return { state: Uint8Array.of(value >> 16, (value >> 8) & 255, value & 255) };
}

/** A rollup on which two players have funds and play a session of tic-tac-toe: three honest batches. */
export interface Scene {
  readonly fixture: RollupFixture;
  readonly layer2: Layer2;
  /** Creates a draft by the rules. */
  readonly draft: (bodies: readonly Uint8Array[]) => Promise<Draft>;
  /** Creates a body of transactions, each with the number of its signer and its nonce. */
  readonly body: (...transactions: readonly (readonly [number, Transaction, bigint])[]) => Uint8Array;
}

/** Posts the scene's batches to layer 1. */
async function postScene() {
  const fixture = await deployRollup();
  const layer2 = new Layer2(fixture);
  const rules = await (await deployPureRules("TicTacToe")).getAddress();
  await layer2.deposit(ALICE.number, FUNDS);
  await layer2.deposit(BOB.number, FUNDS);
  const game = { gameId: 1n, rules: getBytes(rules), asset: 0, rakeBps: 100, callGas: 1_000_000 } as const;
  await layer2.enqueue({ kind: "ListGame", queuedAt: 0n, ...game });
  await layer2.post(await layer2.draft([bodyOf(layer2, 3)]));
  const open = { kind: "SessionOpen", balance: ALICE.balance, game: GAME, stake: WAGER, players: 2 } as const;
  const terms = { ...OPEN_TABLE, moveSeconds: 7_200, lifeSeconds: 720_000, setup: new Uint8Array() };
  const join = { kind: "SessionJoin", item: 0, session: SESSION, balance: BOB.balance, validUntil: NEVER } as const;
  const { key: alice } = player(ALICE.number);
  const { key: bob } = player(BOB.number);
  const session = bodyOf(layer2, 0, [alice, { ...open, ...terms }, 0n], [bob, join, 0n]);
  await layer2.post(await layer2.draft([session], { callRules: resultOf }));
  return { fixture, entries: layer2.entries, batches: layer2.batches };
}

/** The scene, with a separate layer 2 for each test. */
export async function openScene(): Promise<Scene> {
  const { fixture, entries, batches } = await loadFixture(postScene);
  const layer2 = new Layer2(fixture);
  layer2.entries.push(...entries.slice(0, 3));
  for (const batch of batches.slice(0, 3)) {
    const { segments, time, queueTime } = batch;
    await layer2.draft(
      segments.map(({ body }) => body),
      { callRules: resultOf, time, queueTime },
    );
    layer2.batches.push(batch);
  }
  return {
    fixture,
    layer2,
    draft: (bodies) => layer2.draft(bodies, { callRules: resultOf }),
    body: (...transactions) =>
      bodyOf(layer2, 0, ...transactions.map(([who, what, nonce]) => [player(who).key, what, nonce] as const)),
  };
}

/** Changes a leaf of this kind. */
export function change<Kind extends LeafKind>(
  ledger: Ledger,
  index: number,
  kind: Kind,
  how: (leaf: Extract<Leaf, { readonly kind: Kind }>) => Leaf | undefined,
): void {
  const leaf = ledger.leaf(index);
  if (leaf?.kind !== kind) throw new Error(`leaf ${index} is no ${kind}`);
  ledger.put(index, how(leaf as Extract<Leaf, { readonly kind: Kind }>));
}

/**
 * A draft of `bodies`, after which the sequencer changes leaves arbitrarily, and of `rest`, built on the changed state.
 * The sequencer claims the true work counter, but without the `FORBIDDEN` bit.
 */
export async function tampered(
  { layer2, draft }: Scene,
  bodies: readonly Uint8Array[],
  how: (ledger: Ledger) => void,
  rest: readonly Uint8Array[] = [],
): Promise<Draft> {
  const honest = await draft(bodies);
  how(layer2.ledger);
  layer2.ledger.commit(layer2.ledger.queue);
  const { nextLeaf, queue } = layer2.ledger;
  layer2.ledger.revert({ leaves: new Map(), nextLeaf, queue, work: honest.state.work & ~FORBIDDEN });
  const after = layer2.ledger.state();
  const segments = [...honest.segments.slice(0, -1), { ...honest.segments.at(-1)!, after, claimed: after.hash }];
  if (rest.length === 0) return { ...honest, segments, state: after };
  const more = await layer2.draft(rest, { callRules: resultOf, time: honest.time, queueTime: honest.queueTime });
  return { ...more, segments: [...segments, ...more.segments] };
}

/** Asserts that a challenger finds no fault, and that the contract accepts no proof of any segment. */
export async function expectValid(
  { fixture, layer2 }: Pick<Scene, "fixture" | "layer2">,
  posted: PostedBatch,
): Promise<void> {
  const { rollup, prover } = fixture;
  for (const segment of posted.segments.keys()) {
    await commit(fixture, posted, segment);
    await mine(2);
    await expect(rollup.proveFraud(layer2.proofOf(posted, segment, await prover.getAddress())))
      .to.be.revertedWithCustomError(rollup, "BatchIsValid")
      .withArgs(posted.batch.number, segment);
  }
  const rig = await ChallengerRig.start(fixture);
  await rig.settle();
  expect(rig.node.replica.at.hash).to.equal(posted.hash);
  expect(rig.ofKind("batch_invalid")).to.deep.equal([]);
}

/** Runs a challenger until the batch is rolled back, and asserts the effects on bonds and rewards. */
export async function expectCaught(
  { fixture, layer2 }: Pick<Scene, "fixture" | "layer2">,
  posted: PostedBatch,
  segment: number,
  poster = fixture.sequencer,
): Promise<ChallengerRig> {
  const { rollup, prover, beginning } = fixture;
  const rig = await ChallengerRig.start(fixture);
  const [paidBefore, burnedBefore] = await Promise.all(
    [PAYOUT, BURNED].map((each) => ethers.provider.getBalance(each)),
  );
  const parent = layer2.batches[Number(posted.batch.number) - 2]?.batch ?? beginning;
  await rig.settle();

  const half = PARAMS.bond / 2n;
  const [log] = await rollup.queryFilter(rollup.filters.FraudProven(posted.batch.number, posted.hash));
  expect(log?.args.slice(2)).to.deep.equal([await poster.getAddress(), await prover.getAddress(), half]);
  expect(rig.ofKind("batch_invalid").map(({ proof }) => [proof.batch.hash, proof.segment])).to.deep.equal([
    [posted.hash, segment],
  ]);
  expect(await rollup.isProvenInvalid(posted.hash)).to.equal(true);
  const { number, queue } = await rollup.head();
  expect([number, queue]).to.deep.equal([parent.number, parent.state.queue]);
  expect(await rollup.batchHashOf(parent.number)).to.equal(hashOf(parent));
  expect((await rollup.posterOf(poster)).bond).to.equal(0n);
  expect((await ethers.provider.getBalance(PAYOUT)) - (paidBefore ?? 0n)).to.equal(half);
  expect((await ethers.provider.getBalance(BURNED)) - (burnedBefore ?? 0n)).to.equal(half);
  expect(rig.node.replica.at.hash).to.equal(hashOf(parent));
  return rig;
}
