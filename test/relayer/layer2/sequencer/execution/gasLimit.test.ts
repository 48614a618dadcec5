import { randomUUID } from "node:crypto";
import { loadFixture, mine, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { getBytes, hexlify, toBeHex } from "ethers";
import { ethers } from "hardhat";
import { MAX_CALL_GAS } from "../../../../../protocol/game/gameCall";
import {
  LIMIT_STEP,
  encodeTransaction,
  readPosted,
  type PostedTransaction,
  type TransactionKind,
} from "../../../../../protocol/layer2/transactions/transactions";
import type { RulesCall, RulesResult } from "../../../../../protocol/layer2/transition/rulesCall";
import { WireReader } from "../../../../../protocol/layer2/wireFormat";
import { STALE_SECONDS } from "../../../../../relayer/layer2/sequencer/batches/replay";
import { optionsOf } from "../../../../../relayer/layer2/sequencer/runSequencer";
import type { GasMargin } from "../../../../../relayer/layer2/sequencer/execution/gasLimit";
import type { Receipt } from "../../../../../relayer/layer2/sequencer/execution/receipts";
import { PostgresLogStore } from "../../../../../relayer/layer2/sequencer/storage/postgres/postgresLogStore";
import { RuleBook } from "../../../../../sdk/rules/ruleBook";
import type { GasMeter } from "../../../../../sdk/rules/rules";
import { RulesBookExecutor } from "../../../../../sdk/rules/rulesExecutor";
import { UNHURRIED, withLogDatabase } from "../../../../support/layer2/bothLogs";
import { DOMAIN } from "../../../../support/layer2/ledger";
import { Layer2, commitmentOf, deployRollup } from "../../../../support/layer2/rollup";
import { OPTIONS, balanceOf, crypto, launch, now, type StartOptions } from "../../../../support/layer2/sequencer";
import { DEFAULTS, LIVE_WORK, SCENE_LIMITS, SequencerScene } from "../../../../support/layer2/sequencerScene";
import { until } from "../../../../support/until";

/** The leaves of the two games, which follow those of the two players. */
const SCRIPTED = 5;
const FURNACE = 6;
/** Values of `ScriptedGameMock.Deed`. */
const NOTHING = 0;
const FINISH = 1;
const REVERT = 2;
const BURN_GAS = 3;

/** Returns a state of `ScriptedGameMock` in which `outcome` and `expire` behave as given, and player 0 wins all. */
const scripted = (outcome: number, expire: number): Uint8Array => Uint8Array.of(outcome, expire, 0x27, 0x10, 0, 0);

/** Returns a move of `FurnaceGameMock` that computes this many hashes. */
const hashing = (count: number): Uint8Array => getBytes(toBeHex(count, 2));

/** Returns the options of a sequencer whose operator has set `gasMarginPercent`. */
function withMargin(gasMarginPercent: GasMargin): StartOptions {
  const config = { ...DEFAULTS, gasMarginPercent };
  const rollup = { config, chainId: DOMAIN.chainId, rollup: DOMAIN.verifyingContract, pollMs: 1 };
  const { gasMargin } = optionsOf(rollup, { ...LIVE_WORK, openSeconds: 86_400n }).limits;
  return { limits: { ...SCENE_LIMITS, gasMargin } };
}

/** Deploys a rollup whose L1 queue funds two players and lists both games. */
async function deployListed(): Promise<Layer2> {
  await time.increaseTo(Math.max(await time.latest(), Number(now())) + 1);
  const layer2 = new Layer2(await deployRollup());
  await layer2.deposit(0, 1_000n);
  await layer2.deposit(1, 1_000n);
  for (const [index, name] of ["ScriptedGameMock", "FurnaceGameMock"].entries()) {
    const contract = await ethers.deployContract(name);
    const rules = getBytes(await contract.getAddress());
    const game = { gameId: BigInt(index + 1), rules, asset: 0, rakeBps: 0, callGas: MAX_CALL_GAS };
    await layer2.enqueue({ kind: "ListGame", queuedAt: 0n, ...game });
  }
  return layer2;
}

/** Identifies a call regardless of its gas limit. */
function keyOf(call: RulesCall): string {
  const values: unknown[] = Object.values({ ...call, callGas: 0 });
  return values.map((value) => (value instanceof Uint8Array ? hexlify(value) : String(value))).join(" ");
}

describe("Sequencer: the gas limit that it posts to L1 with each transaction that calls a game's rules contract", () => {
  const executor = new RulesBookExecutor(new RuleBook(ethers.provider));
  let layer2: Layer2;
  let scene: SequencerScene;
  /** The sequencer's calls to rules, in order. */
  let calls: { readonly key: string; readonly result: RulesResult; readonly gasUsed: number }[];

  async function callRules(call: RulesCall, meter: GasMeter): Promise<RulesResult> {
    const result = await executor.execute(call, meter);
    calls.push({ key: keyOf(call), result, gasUsed: Number(meter.used) });
    return result;
  }

  const lastGasUsed = (): number => calls.at(-1)!.gasUsed;

  /** Gives the sequencer's chain the contract's L1 queue and a later time. */
  async function followContract(): Promise<void> {
    const { chain } = scene;
    chain.entries.push(...layer2.entries.slice(chain.entries.length));
    chain.milliseconds = 1_000 * ((await time.latest()) + 2);
  }

  /** Starts a sequencer that runs the deployed rules, on a chain in memory that mirrors the contract. */
  async function begin(options: StartOptions = {}): Promise<void> {
    const deployed = await loadFixture(deployListed);
    layer2 = await deployed.copy();
    calls = [];
    const { digests } = layer2.fixture;
    scene = new SequencerScene(SCRIPTED, { digests, callRules, quotas: OPTIONS.quotas, ...options });
    await followContract();
    await scene.start();
    await scene.reaches(FURNACE, { kind: "Game" });
  }

  afterEach(() => scene.stop());

  /** Posts the sequencer's new batches to the contract, and expects a fraud proof of each segment to revert. */
  async function expectValidBatches(): Promise<void> {
    await scene.posted();
    const { rollup, prover } = layer2.fixture;
    const address = await prover.getAddress();
    // The recorded results only serve to build the witnesses. The contract calls the rules with the posted limits.
    const recorded = (call: RulesCall): RulesResult => calls.find(({ key }) => key === keyOf(call))?.result;
    for (const { sealed } of scene.chain.batches.slice(layer2.batches.length)) {
      const { header, segments } = sealed!;
      if ((await time.latest()) < header.time) await time.increaseTo(header.time);
      const bodies = segments.map(({ body }) => body);
      const draft = await layer2.draft(bodies, { time: header.time, queueTime: header.queueTime, callRules: recorded });
      expect(draft.segments.map(({ claimed }) => claimed)).to.deep.equal(segments.map(({ claimed }) => claimed));
      const posted = await layer2.post(draft);
      for (const segment of segments.keys()) {
        await rollup.connect(prover).commitProof(commitmentOf(posted, segment, address));
        await mine(2);
        await expect(rollup.connect(prover).proveFraud.staticCall(layer2.proofOf(posted, segment, address)))
          .to.be.revertedWithCustomError(rollup, "BatchIsValid")
          .withArgs(posted.batch.number, segment);
      }
    }
  }

  function postedTransactions(): PostedTransaction[] {
    const bodies = scene.chain.batches.flatMap(({ sealed }) => sealed?.segments.map(({ body }) => body) ?? []);
    return bodies.flatMap((body) => {
      const reader = new WireReader(body, 1);
      const found: PostedTransaction[] = [];
      while (reader.left > 0) found.push(readPosted(reader)!);
      return found;
    });
  }

  function limitsOf(kind: TransactionKind): (number | undefined)[] {
    return postedTransactions().flatMap((posted) => (posted.transaction.kind === kind ? [posted.gasLimit] : []));
  }

  /** Returns the lowest limit that a prefix can hold and that is at least `gas`. */
  const roundedUp = (gas: number): number => LIMIT_STEP * Math.ceil(gas / LIMIT_STEP);

  /** Makes a move for player 0, and expects its receipt to have the hash of the submitted bytes. */
  async function play(session: number, move: Uint8Array): Promise<Receipt> {
    const bytes = scene.sign(0, scene.moving(session, move));
    expect(await scene.submit(bytes)).to.equal("taken");
    const receipt = scene.running.sequencer.receipts.get(crypto.keccak256(bytes));
    expect(receipt).to.include({ kind: "SessionMove" });
    return receipt!;
  }

  it("is 150% of the gas used, rounded up to a multiple of 16, and is omitted if the rules are not called [WORK-4]", async () => {
    await begin();
    const session = await scene.table(0, 1, { game: FURNACE });
    const wanted: number[] = [];
    for (const hashes of [0, 1, 2, 15]) {
      await play(session, hashing(hashes));
      wanted.push(1.5 * lastGasUsed());
    }
    await expectValidBatches();
    expect(wanted.filter((gas) => gas % LIMIT_STEP !== 0)).to.not.be.empty;
    expect(limitsOf("SessionMove")).to.deep.equal(wanted.map(roundedUp));
    expect(limitsOf("SessionOpen")).to.deep.equal([undefined]);
  });

  it("is omitted if 150% of the gas used exceeds the game's max gas per call [WORK-4]", async () => {
    await begin();
    const session = await scene.table(0, 1, { game: FURNACE });
    await play(session, hashing(3_000));
    expect(lastGasUsed()).to.be.within(700_000, MAX_CALL_GAS);
    await expectValidBatches();
    expect(limitsOf("SessionMove")).to.deep.equal([undefined]);
  });

  it("is omitted if the game's start function reverts or runs out of gas [WORK-4]", async () => {
    await begin();
    for (const deed of [REVERT, BURN_GAS]) {
      const session = await scene.created(0, scene.opening(0, { setup: Uint8Array.of(deed) }));
      expect(await scene.send(1, scene.joining(session, balanceOf(1)))).to.equal("taken");
    }
    await expectValidBatches();
    expect(calls.map(({ result }) => result)).to.deep.equal([undefined, undefined]);
    expect(limitsOf("SessionJoin")).to.deep.equal([undefined, undefined]);
  });

  it("is omitted if the game's outcome function reverts during a settlement [WORK-4]", async () => {
    await begin();
    const session = await scene.table(0, 1, { setup: scripted(REVERT, NOTHING) });
    expect(await scene.submit(encodeTransaction({ kind: "SessionSettle", session }))).to.equal("taken");
    await expectValidBatches();
    expect(limitsOf("SessionSettle")).to.deep.equal([undefined]);
  });

  /** Lets the sequencer time out a table of `ScriptedGameMock`, and returns the timeout's two calls. */
  async function timeOut(expire: number): Promise<typeof calls> {
    await begin(withMargin(0));
    await scene.pass(70);
    await scene.table(0, 1, { setup: scripted(NOTHING, expire), moveSeconds: 60, lifeSeconds: 6_000 });
    for (let seconds = 0; calls.length < 3 && seconds < 200; seconds += 5) await scene.pass(5);
    await expectValidBatches();
    return calls.slice(1, 3);
  }

  it("is omitted for a timeout if the game's expire function reverts after its outcome function succeeded [WORK-4]", async () => {
    const [outcome, expire] = await timeOut(REVERT);
    expect(outcome?.result).to.include({ over: false });
    expect(expire).to.include({ result: undefined });
    expect(limitsOf("SessionTimeout")).to.deep.equal([undefined]);
  });

  it("covers the more expensive of a timeout's two calls to the rules, even with no safety margin [WORK-4]", async () => {
    const gasUsed = (await timeOut(FINISH)).map((call) => call.gasUsed);
    expect(new Set(gasUsed.map(roundedUp)).size).to.equal(2);
    expect(limitsOf("SessionTimeout")).to.deep.equal([roundedUp(Math.max(...gasUsed))]);
  });

  it("is always omitted if the gasMarginPercent setting is false [WORK-4]", async () => {
    await begin(withMargin(false));
    const session = await scene.table(0, 1);
    await play(session, scripted(FINISH, NOTHING));
    await scene.submit(encodeTransaction({ kind: "SessionSettle", session }));
    await expectValidBatches();
    expect(postedTransactions().map(({ gasLimit }) => gasLimit)).to.deep.equal(Array(4).fill(undefined));
  });

  it("is omitted while a repricing is possible, even with an explicit gasMarginPercent, and returns afterwards", async () => {
    const repricing = { isPossible: true };
    await begin({ ...withMargin(100), repricing });
    const session = await scene.table(0, 1);
    await play(session, Uint8Array.of(NOTHING));
    repricing.isPossible = false;
    await play(session, Uint8Array.of(NOTHING));
    const limit = roundedUp(2 * lastGasUsed());
    await expectValidBatches();
    expect(limitsOf("SessionMove")).to.deep.equal([undefined, limit]);
  });

  it("stays the same for accepted transactions, as do their receipts, after a restart with a changed gasMarginPercent [WORK-4]", async () => {
    await begin();
    const session = await scene.table(0, 1);
    const receipt = await play(session, Uint8Array.of(NOTHING));
    const limit = roundedUp(1.5 * lastGasUsed());
    await scene.stop();
    await scene.start(withMargin(false));
    expect(scene.running.sequencer.receipts.get(receipt.hash)).to.deep.equal(receipt);
    await play(session, Uint8Array.of(NOTHING));
    await expectValidBatches();
    expect(limitsOf("SessionMove")).to.deep.equal([limit, undefined]);
  });

  it("is recomputed if it becomes too low when its batch is rebuilt, without changing the receipt's hash [WORK-4]", async () => {
    await begin();
    const session = await scene.table(0, 1);
    await expectValidBatches();
    await scene.stop();
    await scene.start({ ...withMargin(0), send: false });
    // This move returns the state, so a longer state makes it dearer.
    const receipt = await play(session, Uint8Array.of(NOTHING));
    const logged = roundedUp(lastGasUsed());
    const longer = scene.sign(1, { kind: "SessionMove", session, player: 1, move: new Uint8Array(250) });
    await scene.stop();

    await layer2.force(layer2.fixture.stranger, longer);
    await time.increase(STALE_SECONDS + 60n);
    await followContract();
    await scene.start(withMargin(0));
    expect(scene.running.events.find(({ kind }) => kind === "rebased")).to.include({ again: 1, dropped: 0 });
    const limit = roundedUp(lastGasUsed());
    expect(limit).to.be.above(logged);

    // The log now holds the new limit.
    await scene.stop();
    await scene.start();
    expect(scene.running.sequencer.receipts.get(receipt.hash)).to.include({ kind: "SessionMove" });
    await expectValidBatches();
    expect(limitsOf("SessionMove")).to.deep.equal([limit]);
  });

  describe("with a standby sequencer", () => {
    const database = withLogDatabase();

    it("stays the same, as does the receipt, when a standby with another gasMarginPercent takes over [WORK-4]", async () => {
      const scope = randomUUID();
      const openLog = () => new PostgresLogStore(database.url, scope, UNHURRIED);
      await begin({ logs: openLog() });
      const standby = await launch(scene.chain, "", { ...scene.startOptions, ...withMargin(200), logs: openLog() });
      const session = await scene.table(0, 1);
      const receipt = await play(session, Uint8Array.of(NOTHING));
      const gasUsed = lastGasUsed();
      const leader = scene.running;
      scene.running = standby;
      await leader.stop();
      await until("the standby takes over", () => standby.sequencer.state !== undefined);
      expect(standby.sequencer.receipts.get(receipt.hash)).to.deep.equal(receipt);
      await play(session, Uint8Array.of(NOTHING));
      await expectValidBatches();
      expect(limitsOf("SessionMove")).to.deep.equal([roundedUp(1.5 * gasUsed), roundedUp(3 * gasUsed)]);
    });
  });
});
