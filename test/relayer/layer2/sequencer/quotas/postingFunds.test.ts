import { expect } from "chai";
import { encodeTransaction } from "../../../../../protocol/layer2/transactions/transactions";
import { PostingFunds } from "../../../../../relayer/layer2/sequencer/quotas/postingFunds";
import type { Funds } from "../../../../../relayer/layer2/sequencer/sequencerPorts";
import { retriableError } from "../../../../../runtime/errors";
import { OPTIONS, balanceOf, player, type StartOptions } from "../../../../support/layer2/sequencer";
import { SequencerScene, tally } from "../../../../support/layer2/sequencerScene";

const RESERVE = 250_000_000n;
const AMPLE = 10n * RESERVE;

describe("Sequencer: the gas reserve of the posting account", () => {
  let scene: SequencerScene;
  /** What the chain reports, or undefined while it cannot be read. A unit of gas costs one wei. */
  let funds: Funds | undefined;

  const withSpare = (spare: bigint, gasPrice = 1n): Funds => ({ balance: RESERVE + spare, reserve: RESERVE, gasPrice });

  async function open(first: Funds | undefined, options: StartOptions = {}): Promise<void> {
    funds = first;
    const read = async (): Promise<Funds> => funds ?? Promise.reject(retriableError("no endpoint responds"));
    scene = await SequencerScene.open(2, { quotas: OPTIONS.quotas, funds: { read }, ...options });
    if (options.send !== false) await scene.posted();
  }

  /** Changes the funds, and lets enough time pass for a busy sequencer to read them. */
  async function change(to: Funds | undefined): Promise<void> {
    await scene.pay(0);
    await scene.posted();
    funds = to;
    await scene.pass(60);
  }

  const withdrawal = { from: balanceOf(0), amount: 1n, receiver: player(0).address, fee: 0n, fillDeadline: 0n };
  const withdraw = () => scene.send(0, { kind: "Withdraw", ...withdrawal });
  const reports = () => scene.running.events.flatMap((event) => (event.kind === "funds" ? [event.isOnReserve] : []));

  afterEach(() => scene.stop());

  it("on reserve, continues withdrawals, games and the L1 queue, and accepts the rest again once it is funded", async () => {
    await open(withSpare(AMPLE));
    const session = await scene.table(0, 1);
    await change(withSpare(0n));
    expect([await scene.pay(0), await scene.send(0, scene.opening(0))]).to.deep.equal(["RATE_LIMITED", "RATE_LIMITED"]);
    expect([await withdraw(), await scene.move(0, session), await scene.move(0, session)]).to.deep.equal(
      Array(3).fill("taken"),
    );
    const { amount } = scene.leaf(balanceOf(1)) as { amount: bigint };
    scene.chain.enqueue({ kind: "Forced", sender: player(0).address, body: encodeTransaction(scene.paying(0)) });
    await scene.pass(10);
    await scene.reaches(balanceOf(1), { amount: amount + 1n });

    await change(withSpare(AMPLE));
    expect(await scene.pay(0)).to.equal("taken");
    expect(reports()).to.deep.equal([false, true, false]);
  });

  it("stops a flood at the reserve before anything is posted or the balance is read again", async () => {
    await open(withSpare(AMPLE));
    await change(withSpare(200_000n));
    const { taken } = tally(await scene.repeat(0, scene.paying(0), 100));
    // The batch costs 75,000 gas, and a transfer about 3,000.
    expect(taken).to.be.within(35, 45);
    expect(await withdraw()).to.equal("taken");
  });

  it("counts the unposted batches in its log after a restart", async () => {
    await open(withSpare(1_000_000n), { send: false });
    for (let batches = 0; batches < 3; batches++) {
      expect(await scene.pay(0)).to.equal("taken");
      await scene.pass(1);
    }
    await scene.stop();
    funds = withSpare(200_000n);
    await scene.start();
    expect(await scene.pay(0)).to.equal("RATE_LIMITED");
  });

  it("sets gas aside for running tables at the current price, and none for waiting ones", async () => {
    await open(withSpare(1_500_000n));
    const session = await scene.created(0, scene.opening(0, { moveSeconds: 60, lifeSeconds: 6_000 }));
    await change(withSpare(1_500_000n, 2n));
    expect(await scene.pay(0)).to.equal("taken");
    await scene.created(1, scene.joining(session, balanceOf(1)));
    expect(await scene.pay(0)).to.equal("RATE_LIMITED");
  });

  it("accepts only exits until it has read the balance, and keeps the last reading during an outage", async () => {
    await open(undefined);
    expect([await scene.pay(0), await withdraw()]).to.deep.equal(["RATE_LIMITED", "taken"]);
    await change(withSpare(AMPLE));
    await change(undefined);
    expect(await scene.pay(0)).to.equal("taken");
  });
});

describe("PostingFunds", () => {
  it("prices a batch by its blobs if it is posted in blobs", async () => {
    const isOnReserve = async (blobGasPrice: bigint): Promise<boolean> => {
      const funds = new PostingFunds({
        funds: { read: async () => ({ balance: 1_000_000n, reserve: 0n, gasPrice: 1n, blobGasPrice }) },
        clock: { monotonic: () => 0 },
        emit: () => undefined,
        commitments: () => ({ open: undefined, moves: 0 }),
      });
      await funds.read([], new AbortController().signal);
      funds.batchSealed({ segments: 1, bytes: 100_000 });
      return funds.isOnReserve();
    };
    expect([await isOnReserve(1n), await isOnReserve(10n)]).to.deep.equal([false, true]);
  });
});
