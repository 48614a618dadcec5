import { setBalance, setCode, setStorageAt, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { AbiCoder, TypedDataEncoder, Wallet, keccak256 } from "ethers";
import { ethers } from "hardhat";
import { SAVINGS_MODULE } from "../../protocol/abi/savingsModule";
import type { OpenScheduledTxs, Saver } from "../../protocol/apps/people/savingsApi";
import { SAFE } from "../../protocol/abi/safe";
import { SAFE_CONTRACTS, SAFE_TX, safeTransaction } from "../../protocol/safe";
import { Site } from "../../web/src/chain/site";
import { transact, type ConnectedAccount } from "../../web/src/chain/transact";
import { typedFields } from "../../web/src/chain/wallet";
import { jointOf, queryOf, sendJoint, signJoint, type Change } from "../../web/src/features/people/savings/joint";
import { callOf, goingAlone, paying, scheduledTxText } from "../../web/src/features/people/savings/scheduledTxs";
import { moduleOf, readWaiting, warningsOf, type ScheduledTx } from "../../web/src/features/people/savings/savings";
import { codeOf } from "../support/failures";
import { DAY, ONE, startSavingsScene, type SavingsScene } from "../support/scenes/savingsScene";
import JUDGED from "../vectors/safeTransaction.json";
import { paidIn } from "../support/web/reviews";
import { reviewTotal } from "../../web/src/ui/reviewTotal";

const FRIEND = Wallet.createRandom().address;

describe("Web app: savings Safe, co-owned by partners who can help recover it", () => {
  let scene: SavingsScene;
  let ada: ConnectedAccount;
  let bob: ConnectedAccount;
  let cy: ConnectedAccount;
  let eve: ConnectedAccount;
  let safe: string;

  beforeEach(async () => {
    scene = await startSavingsScene();
    ({ ada, bob, cy, eve } = scene);
    safe = await scene.save(ada, bob, cy);
  });
  afterEach(() => scene.stop());

  const read = () => scene.read(safe);
  const act = (who: ConnectedAccount, method: string, ...args: unknown[]) => {
    const { address: to, chain } = moduleOf(scene.site);
    const data = SAVINGS_MODULE.dynamic.encodeFunctionData(method, [safe, ...args]);
    return transact(who, {
      label: method,
      call: { chainId: chain.chainId, to, data, errors: [SAVINGS_MODULE] },
      terms: { amount: null },
    });
  };
  const pay = async (amount: bigint, token = scene.nativeToken) =>
    transact(ada, await paying(scene.site, await read(), { token, to: FRIEND, amount }));
  const run = ({ txId, call, administers }: ScheduledTx) => act(administers ? ada : eve, "run", txId, call);
  const joint = async (query: string) => jointOf(scene.site, await read(), query);
  const saver = ({ address }: ConnectedAccount, isWanted: (found: Saver) => unknown) =>
    scene.indexer.until<Saver>("the indexer has the saver's latest state", `/savers/${address}`, isWanted);
  async function signedBy(change: Change, ...owners: ConnectedAccount[]): Promise<string> {
    let query = queryOf(await read(), change);
    for (const owner of owners) query = await signJoint(owner, await joint(query));
    return query;
  }

  it("sets up the Safe after one review, pays within the allowance at once, and schedules other payments with a delay", async () => {
    expect(scene.reviews).to.have.length(1);
    await saver(ada, ({ accepted }) => accepted.length === 1);
    expect(await read()).to.deep.include({ key: ada.address, threshold: 3, partners: [cy.address, bob.address] });
    await transact(ada, {
      label: "",
      terms: { amount: null },
      call: { ...callOf({ token: scene.site.cos, to: safe, amount: ONE }), chainId: 31_337 },
    });
    await pay(ONE);
    await pay(9n * ONE);
    await pay(ONE, scene.site.cos);
    const { scheduledTxs } = await read();
    expect(
      scheduledTxs.map((scheduledTx) => [
        scheduledTxText(scene.site, safe, scheduledTx),
        scheduledTx.call?.tip === "0",
      ]),
    ).to.deep.equal([
      [`Pay 1 COS to ${FRIEND}`, false],
      [`Pay 9 BNB to ${FRIEND}`, true],
    ]);
    await act(bob, "cancel", 1);
    await time.increase(DAY);
    await run(scheduledTxs[0] as ScheduledTx);
    expect([await ethers.provider.getBalance(FRIEND), await scene.home.token.cos.balanceOf(FRIEND)]).to.deep.equal([
      ONE,
      ONE,
    ]);
    expect(await scene.settle().then(() => scene.indexer.get(`/savings/${safe}/scheduled-txs`))).to.deep.equal({
      scheduledTxs: [],
      hasMore: false,
    });
  });

  it("reviews and lists three payments of 2 BNB as 6 BNB, with three tips in the total [WEBAPP-22]", async () => {
    const payment = { token: scene.nativeToken, to: FRIEND, amount: 2n * ONE };
    const schedule = async (runs: number) =>
      paying(scene.site, await read(), payment, { notBefore: 0, everySeconds: DAY, runs });
    await transact(ada, await schedule(3));
    const review = scene.reviews.at(-1)!;
    const [scheduledTx] = (await read()).scheduledTxs;
    expect([paidIn(review), review.warning]).to.deep.equal(["6 BNB (3 × 2 BNB)", undefined]);
    const total = 6n * ONE + 3n * BigInt(scheduledTx?.call?.tip ?? 0) + (review.gas?.wei ?? 0n);
    expect(reviewTotal(review).map(({ amount }) => amount)).to.deep.equal([total]);
    expect(scheduledTxText(scene.site, safe, scheduledTx!)).to.contain("6 BNB (3 × 2 BNB)");
    expect((await schedule(6)).terms?.warning).to.match(/needs 2\.0\d+ BNB more/);
  });

  it("lists a thief's scheduled owner change above 20 scheduled payments, and drops it once the owners replace the stolen key", async () => {
    await transact(ada, goingAlone(scene.site, await read())[0]!);
    for (let count = 0; count < 20; count++) await act(ada, "schedule", [FRIEND, 1, "0x", 0], 0, 0, 1);
    const flooded = await read();
    expect([flooded.scheduledTxs[0]?.administers, flooded.hasMore]).to.deep.equal([true, true]);
    await act(bob, "cancelAll");
    expect((await read()).scheduledTxs.map(({ txId }) => txId)).to.deep.equal([1]);
    await setBalance(ada.address, 0);
    await sendJoint(cy, await joint(await signedBy({ key: eve.address }, ada, bob)));
    expect(await read()).to.deep.include({ key: eve.address, threshold: 3, scheduledTxs: [] });
    await saver(eve, ({ invited }) => invited.length === 1);
    await saver(ada, ({ accepted }) => accepted.length === 0);
  });

  it("ignores the indexer's false description of a scheduled transaction, and warns if older ones cannot be listed", async () => {
    await act(ada, "schedule", [eve.address, ONE, "0x", 0], 0, DAY, 9);
    await transact(ada, goingAlone(scene.site, await read())[0]!);
    const { server, network } = scene.site;
    const toldBy = async (scheduledTxs: OpenScheduledTxs["scheduledTxs"] | null) => {
      const fetcher: typeof server.fetcher = async (url, init) =>
        url.includes("/api/") ? Response.json({ scheduledTxs, hasMore: false }) : server.fetcher(url, init);
      return (await readWaiting(new Site({ ...server, fetcher }, network, scene.description), safe))!;
    };
    const harmless = { call: { to: FRIEND, value: "1", data: "0x", tip: "0" }, everySeconds: 0, administers: false };
    const { scheduledTxs } = await toldBy([1, 2, -1].map((txId) => ({ ...harmless, safe, txId, dueAt: 0 })));
    expect(scheduledTxs.map(({ call, everySeconds, administers }) => [call, everySeconds, administers])).to.deep.equal([
      [undefined, DAY, false],
      [undefined, 0, true],
    ]);
    for (let txId = 3; txId <= 10; txId++) await act(ada, "schedule", [FRIEND, 1, "0x", 0], 0, 0, 1);
    await act(ada, "cancel", 1);
    await act(bob, "cancelAll");
    expect(warningsOf(await toldBy(null), [])).to.deep.equal([]);
    await act(ada, "cancel", 2);
    expect(warningsOf(await read(), [])).to.equal(undefined);
  });

  it("warns about unreviewed scheduled transactions, and explains when an owner removal would let one key take all funds", async () => {
    for (const to of [eve.address, FRIEND]) await act(ada, "schedule", [to, 1, "0x", 0], 0, 0, 1);
    const takeover = SAFE.encodeFunctionData("removeOwner", [cy.address, bob.address, 1]);
    await act(ada, "schedule", [safe, 0, takeover, 0], 0, 0, 1);
    const warned = warningsOf(await read(), [2]) ?? [];
    expect(warned.map(({ txId }) => txId)).to.deep.equal([3, 1]);
    expect(scheduledTxText(scene.site, safe, warned[0]!)).to.contain("the main key alone can take all funds");
  });

  it("accepts a co-signing link's signatures only for the exact change that it shows, and only once", async () => {
    const payment = { token: scene.nativeToken, to: FRIEND, amount: 5n * ONE };
    const query = await signedBy({ partners: [bob.address], payment }, ada, bob, cy);
    const changed = await joint(query.replace(FRIEND, eve.address));
    expect([changed.missing.length, changed.steps.at(-1)?.text]).to.deep.equal([
      3,
      `5 BNB is sent to ${eve.address} immediately.`,
    ]);
    for (const bad of [`key=${bob.address}`, `pay=${FRIEND}-1-${FRIEND}`, "delay=1e3", "data=0x00"]) {
      expect(await codeOf(joint(`nonce=1&${bad}`)), bad).to.equal("BAD_LINK");
    }
    await sendJoint(eve, await joint(query));
    expect(await read()).to.deep.include({ partners: [bob.address], threshold: 2 });
    expect([await ethers.provider.getBalance(FRIEND), await codeOf(joint(query))]).to.deep.equal([
      5n * ONE,
      "OLD_LINK",
    ]);
  });

  it("executes the scheduled removals of two partners after 30 days only in order, so that the threshold stays at all owners", async () => {
    for (const action of goingAlone(scene.site, await read())) await transact(ada, action);
    const [second, first] = (await read()).scheduledTxs as [ScheduledTx, ScheduledTx];
    await time.increase(30 * DAY);
    expect(await codeOf(run(second))).to.equal("SafeCallFailed");
    await run(first);
    expect(await read()).to.deep.include({ partners: [bob.address], threshold: 2 });
    await run(second);
    expect(await read()).to.deep.include({ partners: [], threshold: 1 });
  });

  it("shows an account recovery from the first partner's vote until the new key takes over", async () => {
    await time.increase(90 * DAY);
    await act(bob, "voteForRecovery", eve.address);
    expect(await read()).to.deep.include({ votes: [{ partner: bob.address, newOwner: eve.address }], readyAt: 0 });
    await act(cy, "voteForRecovery", eve.address);
    await time.increaseTo((await read()).readyAt);
    await act(eve, "recover");
    expect(await read()).to.deep.include({ key: eve.address, votes: [] });
  });

  it("shows a partner as invited until the partner sends a call for that Safe, and ignores fake or corrupted Safes", async () => {
    const named = await scene.save(eve, bob);
    const looped = await scene.save(eve, bob);
    const forged = await scene.save(eve, bob);
    const afterBob = keccak256(AbiCoder.defaultAbiCoder().encode(["address", "uint256"], [bob.address, 2]));
    await setStorageAt(looped, afterBob, bob.address);
    await setCode(FRIEND, await ethers.provider.getCode(SAFE_CONTRACTS.SafeL2));
    await setStorageAt(forged, 0, FRIEND);
    await act(bob, "cancelAll");
    const wanted = JSON.stringify({ accepted: [safe], invited: [named] }).toLowerCase();
    for (safe of [looped, forged, named]) await act(eve, "checkIn");
    await saver(bob, (found) => JSON.stringify(found) === wanted);
    for (const each of [looped, forged, FRIEND, bob.address]) {
      expect(await readWaiting(scene.site, each)).to.equal(null);
    }
    await setCode(SAFE_CONTRACTS.SafeProxyFactory, "0x");
    expect(await codeOf(scene.save(eve))).to.equal("NO_SAFE");
  });
});

describe("Web app: safeTransaction", () => {
  it("builds a transaction with the same hash as Safe's Protocol Kit", () => {
    const { chainId, safe, calls, nonce, hash } = JUDGED;
    const transaction = safeTransaction(
      calls.map((call) => ({ ...call, value: BigInt(call.value) })),
      BigInt(nonce),
    );
    const domain = { chainId, verifyingContract: safe };
    expect(TypedDataEncoder.hash(domain, { SafeTx: typedFields(SAFE_TX) }, transaction)).to.equal(hash);
  });
});
