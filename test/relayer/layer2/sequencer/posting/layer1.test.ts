import { loadFixture, mine, takeSnapshot, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ZeroHash, hexlify } from "ethers";
import type { RelayerError } from "../../../../../runtime/errors";
import { ROLLUP } from "../../../../../protocol/abi/rollup";
import type { SealedBatch } from "../../../../../relayer/layer2/sequencer/execution/engine";
import { Store } from "../../../../../relayer/store/store";
import { ChallengerRig } from "../../../../support/layer2/adversary";
import {
  DAY,
  HOUR,
  Layer2,
  PARAMS,
  bodyOf,
  commit,
  deployRollup,
  hashOf,
  launched,
  postIdle,
  type RollupFixture,
} from "../../../../support/layer2/rollup";
import { Layer1Rig } from "./layer1Rig";
import { NO_HALT } from "../../../../../protocol/layer2/transition/gameClock";

const FUNDS = 1_000n;
const MINUTE = 60n;
const PAY = { kind: "Transfer", from: 2, to: 4, amount: 7n } as const;

/** Launches a rollup with batch 1, and queues two deposits, for Alice (account 1, balance 2) and for Bob (account 3, balance 4). */
async function deposited(): Promise<RollupFixture> {
  const fixture = await launched(await deployRollup());
  const layer2 = new Layer2(fixture);
  for (const number of [0, 1]) await layer2.deposit(number, FUNDS);
  return fixture;
}

async function begin() {
  const fixture = await loadFixture(deposited);
  const rig = await Layer1Rig.start(fixture);
  const { layer1, signal } = rig;
  return { fixture, rig, layer1, signal, rollup: fixture.rollup };
}

/** Seals batch 2, with both deposits and a payment. */
async function sealFirst(rig: Layer1Rig): Promise<SealedBatch> {
  return rig.seal(await rig.header(), [PAY, 0n]);
}

describe("Sequencer's L1 client against the Rollup contract", () => {
  it("reads the latest batch's number, hash and timestamps from the contract", async () => {
    const { layer1, signal, fixture, rollup } = await begin();
    const { batch: first } = fixture.first!;
    const head = await layer1.head(signal);
    expect({ ...head, hash: hexlify(head.hash) }).to.deep.equal({
      number: 1n,
      hash: hashOf(first),
      time: first.time,
      postedAt: first.postedAt,
      blockNumber: first.blockNumber,
      frozen: false,
      now: BigInt(await time.latest()),
    });
    const latest = { batch: first, hash: hashOf(first) };
    const posted = await postIdle(fixture, latest, head.now + 100n, 2n);
    const next = await layer1.head(signal);
    expect([next.number, hexlify(next.hash), next.blockNumber]).to.deep.equal([
      2n,
      posted.hash,
      posted.batch.blockNumber,
    ]);
    expect(hexlify(next.hash)).to.equal(await rollup.batchHashOf(2));
  });

  it("returns the new batch without an error if a batch is posted and finalized while it reads the latest one", async () => {
    const { layer1, signal, fixture, rig } = await begin();
    const finalized = rig.reader.finalized.bind(rig.reader);
    rig.reader.finalized = async () => {
      await postIdle(fixture, fixture.first!, BigInt(await time.latest()) + 100n, 2n);
      return finalized();
    };
    expect((await layer1.head(signal)).number).to.equal(2n);
  });

  it("reads L1 queue entries in order, up to the requested count, and only from finalized blocks", async () => {
    const { layer1, signal, fixture, rig } = await begin();
    const layer2 = new Layer2(fixture);
    await layer2.deposit(2, 5n);
    await mine(4);
    const entriesFrom = async (from: bigint, limit: number): Promise<readonly number[]> => {
      const { entries } = await layer1.queue(from, limit, signal);
      return entries.map((entry) => entry.at(-1)!);
    };
    // An entry's last byte is the last one of its amount.
    const first = Number(FUNDS & 255n);
    const third = 5;
    expect(await entriesFrom(0n, 9)).to.deep.equal([first, first, third]);
    expect(await entriesFrom(0n, 2)).to.deep.equal([first, first]);
    expect(await entriesFrom(2n, 9)).to.deep.equal([third]);
    expect(await entriesFrom(3n, 9)).to.deep.equal([]);
    rig.reader.behind = 5n;
    const { entries, knownUntil } = await layer1.queue(0n, 9, signal);
    expect(entries).to.have.length(2);
    expect(knownUntil).to.equal((await rig.reader.finalized()).timestamp);
  });

  it("does not fetch the same L1 queue entries again at the next poll", async () => {
    const { layer1, signal, rig } = await begin();
    const { entries } = await layer1.queue(0n, 9, signal);
    await mine();
    await layer1.settled(signal);
    const calls = rig.reader.finalCalls;
    expect((await layer1.queue(0n, 9, signal)).entries).to.deep.equal(entries);
    expect(rig.reader.finalCalls).to.equal(calls);
  });

  it("reads the scheduled pause of game moves (movesHalt) that applies at a given timestamp", async () => {
    const { layer1, signal, rollup } = await begin();
    const now = BigInt(await time.latest());
    const from = now + PARAMS.challengeSeconds + 2n * DAY;
    await rollup.setMovesHalt(from, from + DAY);
    expect(await layer1.movesHaltAt(from - DAY, signal)).to.deep.equal(NO_HALT);
    expect(await layer1.movesHaltAt(from, signal)).to.deep.equal({ from, to: from + DAY, before: 0n });
  });

  it("posts consecutive batches and recognizes each on chain, and a challenger that re-executes them finds them valid", async () => {
    const { rig, layer1, signal, fixture, rollup } = await begin();
    const first = await sealFirst(rig);
    const outcome = await rig.post(first);
    expect(outcome).to.have.property("kind", "posted");
    const [log] = await rollup.queryFilter(rollup.filters.BatchPosted(2));
    const receipt = await log!.getTransactionReceipt();
    expect(outcome).to.include({ transactionHash: receipt.hash, gasUsed: receipt.gasUsed });
    expect(receipt.from).to.equal(await fixture.sequencer.getAddress());

    const head = await layer1.head(signal);
    expect([head.number, head.time, hexlify(head.hash)]).to.deep.equal([
      2n,
      first.header.time,
      await rollup.batchHashOf(2),
    ]);
    expect(await layer1.isPosted(first, head, signal)).to.equal(true);
    const second = await rig.seal(await rig.header(), [PAY, 1n]);
    expect(await layer1.isPosted({ ...second, header: { ...second.header, number: 2n } }, head, signal)).to.equal(
      false,
    );
    expect(await rig.post(second)).to.have.property("kind", "posted");
    expect(await layer1.isPosted(second, await layer1.head(signal), signal)).to.equal(true);

    const node = await ChallengerRig.start(fixture);
    await node.settle();
    expect(node.ofKind("batch_invalid")).to.deep.equal([]);
    expect(node.node.replica.at.hash).to.equal(await rollup.batchHashOf(3));
    expect(hexlify(node.node.replica.ledger.state().hash)).to.equal(hexlify(second.state.hash));
  });

  it("does not post a batch twice after a restart", async () => {
    const fixture = await loadFixture(deposited);
    const store = await Store.open({ sqlite: ":memory:" });
    const before = await Layer1Rig.start(fixture, fixture.sequencer, store);
    const parent = await before.layer1.head(before.signal);
    const sealed = await sealFirst(before);
    expect(await before.post(sealed)).to.have.property("kind", "posted");
    const after = await Layer1Rig.start(fixture, fixture.sequencer, store);
    // On the head that it had read before it ended, and on the current one.
    expect(await after.layer1.post(sealed, parent, after.signal)).to.include({
      kind: "rejected",
      error: "NotOnTheLatest",
    });
    expect(await after.layer1.isPosted(sealed, await after.layer1.head(after.signal), after.signal)).to.equal(true);
    expect((await fixture.rollup.head()).number).to.equal(2n);
  });

  it("distinguishes another poster's batch from its own batch with the same number", async () => {
    const { rig, layer1, signal, fixture } = await begin();
    const sealed = await sealFirst(rig);
    const { batch: first } = fixture.first!;
    await postIdle(fixture, { batch: first, hash: hashOf(first) }, BigInt(await time.latest()) + 9n, 2n);
    expect(await layer1.isPosted(sealed, await layer1.head(signal), signal)).to.equal(false);
  });

  it("recognizes its own posted batch without reading the block, but not a different batch that replaces it after a reorg", async () => {
    const { rig, layer1, signal, fixture } = await begin();
    const sealed = await sealFirst(rig);
    const before = await takeSnapshot();
    await rig.post(sealed);
    rig.reader.holds = false;
    expect(await layer1.isPosted(sealed, await layer1.head(signal), signal)).to.equal(true);

    await before.restore();
    rig.reader.holds = true;
    const other = await Layer1Rig.start(fixture);
    await other.post(await other.seal(sealed.header, [{ ...PAY, amount: 8n }, 0n]));
    const head = await layer1.head(signal);
    expect([head.number, await layer1.isPosted(sealed, head, signal)]).to.deep.equal([2n, false]);
  });

  it("throws a retriable error if a batch is missing from a non-final block, and alerts with DATA_UNAVAILABLE if the block is final", async () => {
    const { rig, layer1, signal, fixture } = await begin();
    const sealed = await sealFirst(rig);
    await (await Layer1Rig.start(fixture)).post(sealed);
    const head = await layer1.head(signal);
    rig.reader.holds = false;
    const failure = (): Promise<unknown> => layer1.isPosted(sealed, head, signal).catch((error: unknown) => error);
    expect(await failure()).to.include({ code: "DATA_UNAVAILABLE", alert: true });
    rig.reader.behind = 1n;
    expect(await failure()).to.include({ code: "ENDPOINT_UNAVAILABLE", retriable: true, alert: false });
  });

  it("throws a retriable ENDPOINT_UNAVAILABLE if an RPC endpoint returns empty call data", async () => {
    const { rig, layer1, signal } = await begin();
    rig.reader.lie = () => "0x";
    const failure = await layer1.head(signal).catch((error: unknown) => error);
    expect(failure).to.include({ code: "ENDPOINT_UNAVAILABLE", retriable: true });
  });

  it("reports the latest batch and the rate limit state as of the last finalized block", async () => {
    const { rig, layer1, signal } = await begin();
    const { work } = await layer1.work(signal);
    await rig.post(await sealFirst(rig));
    await mine(2);
    const { hash, postedAt, blockNumber } = await layer1.head(signal);
    expect(await layer1.settled(signal)).to.deep.equal({ number: 2n, hash, postedAt, blockNumber, frozen: false });
    expect((await layer1.work(signal)).work.busyUntil).to.be.above(work.busyUntil);
    rig.reader.behind = 3n;
    expect(await layer1.work(signal)).to.deep.include({ number: 1n, work });
    expect((await layer1.settled(signal)).number).to.equal(1n);
    expect((await layer1.head(signal)).number).to.equal(2n);
  });

  it("rejects one RPC endpoint's latest batch or fraud proof claim if the quorum of endpoints contradicts it", async () => {
    const { rig, layer1, signal, rollup } = await begin();
    await rig.post(await sealFirst(rig));
    await mine(2);
    const { hash, blockNumber } = await layer1.head(signal);
    const responses = (name: "head" | "batchHashOf" | "isProvenInvalid", value: unknown): void => {
      const data = ROLLUP.dynamic.encodeFunctionResult(name, [value]);
      const selector = ROLLUP.getFunction(name)?.selector;
      rig.reader.lie = (asked) => (selector !== undefined && asked.startsWith(selector) ? data : undefined);
    };
    const rejection = (asked: Promise<unknown>): Promise<unknown> =>
      asked.then(
        () => undefined,
        ({ code, retriable }: RelayerError) => [code, retriable],
      );
    const retriable = ["ENDPOINT_UNAVAILABLE", true];
    const { time: clock, queue, postedAt, queueLength } = await rollup.head();
    responses("head", [1n, clock, queue, postedAt, blockNumber, queueLength, false]);
    expect(await rejection(layer1.head(signal)), "behind").to.deep.equal(retriable);
    responses("batchHashOf", ZeroHash);
    expect(await rejection(layer1.head(signal)), "another hash").to.deep.equal(retriable);
    responses("isProvenInvalid", true);
    expect(await rejection(layer1.isProvenInvalid(hash, signal)), "a proof").to.deep.equal(retriable);
    rig.reader.lie = () => undefined;
    expect((await layer1.head(signal)).number).to.equal(2n);
    expect(await layer1.isProvenInvalid(hash, signal)).to.equal(false);
  });

  it("returns to the parent batch after a fraud proof, and reports the removed batch as proven invalid", async () => {
    const { layer1, signal, fixture, rollup } = await begin();
    const layer2 = new Layer2(fixture);
    const { batch: first } = fixture.first!;
    const logs = await rollup.queryFilter(rollup.filters.L1QueueEntryAdded());
    for (const { args } of logs) layer2.entries.push(Uint8Array.from(Buffer.from(args[1].slice(2), "hex")));
    const lie = await layer2.post(Layer2.lie(await layer2.draft([bodyOf(layer2, 2)]), 0));
    const hash = (await layer1.head(signal)).hash;
    expect(await layer1.isProvenInvalid(hash, signal)).to.equal(false);
    await commit(fixture, lie, 0);
    await rollup.proveFraud(layer2.proofOf(lie, 0, await fixture.prover.getAddress()));
    expect(await layer1.isProvenInvalid(hash, signal)).to.equal(true);
    const head = await layer1.head(signal);
    expect([head.number, hexlify(head.hash)]).to.deep.equal([1n, hashOf(first)]);
  });

  describe("when posting a batch reverts", () => {
    type Rejected = (scene: Awaited<ReturnType<typeof begin>>) => Promise<unknown>;
    const cases: Readonly<Record<string, readonly [error: string, post: Rejected]>> = {
      "the batch's parent is not the latest batch": [
        "NotOnTheLatest",
        async ({ rig, layer1, signal }) => {
          const head = await layer1.head(signal);
          return layer1.post(await sealFirst(rig), { ...head, hash: new Uint8Array(32) }, signal);
        },
      ],
      "the batch specifies the wrong L1 block number for its parent": [
        "WrongParentBlock",
        async ({ rig, layer1, signal }) => {
          const head = await layer1.head(signal);
          return layer1.post(await sealFirst(rig), { ...head, blockNumber: head.blockNumber + 1n }, signal);
        },
      ],
      "the batch's timestamp is too old": [
        "BatchTimeOutOfRange",
        async ({ rig }) => {
          const sealed = await sealFirst(rig);
          await time.increase(16n * MINUTE);
          return rig.post(sealed);
        },
      ],
      "the batch's L1 queue cutoff time is later than its own timestamp": [
        "QueueTimeTooLate",
        async ({ rig }) => {
          const header = await rig.header();
          return rig.post(await rig.seal({ ...header, queueTime: header.time + 1n }));
        },
      ],
      "the batch's L1 queue cutoff time is more than an hour old": [
        "QueueTimeTooEarly",
        async ({ rig }) => {
          const header = await rig.header();
          return rig.post(await rig.seal({ ...header, queueTime: header.time - HOUR - 1n }));
        },
      ],
      "the batch skips an L1 queue entry that is an hour old": [
        "QueueSkipped",
        async ({ rig }) => {
          await time.increase(HOUR);
          const header = await rig.header();
          return rig.post(await rig.seal({ ...header, entries: header.entries.slice(0, 1) }));
        },
      ],
      "an account that is not a sequencer posts before posting is open to everyone": [
        "PostingNotOpen",
        async ({ fixture }) => {
          const other = await Layer1Rig.start(fixture, fixture.other);
          return other.post(await sealFirst(other));
        },
      ],
      "the sequencer has no bond": [
        "BondMissing",
        async ({ fixture, rollup, rig }) => {
          await rollup.setSequencer(fixture.stranger, true);
          const unbonded = await Layer1Rig.start(fixture, fixture.stranger);
          return unbonded.post(await sealFirst(rig));
        },
      ],
      "the rollup is frozen": [
        "RollupIsFrozen",
        async ({ rig, fixture, rollup }) => {
          await time.increase(PARAMS.challengeSeconds + PARAMS.openSeconds);
          await rollup.freeze(fixture.first!.batch, fixture.first!.batch);
          return rig.post(await sealFirst(rig));
        },
      ],
    };
    for (const [name, [error, post]] of Object.entries(cases)) {
      it(`reports ${error} if ${name}`, async () => {
        const scene = await begin();
        expect(await post(scene)).to.include({ kind: "rejected", error });
        expect((await scene.rollup.head()).number).to.equal(1n);
      });
    }
  });
});
