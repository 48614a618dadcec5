import { setBalance, time } from "@nomicfoundation/hardhat-network-helpers";
import { Wallet, id, parseEther, toBeHex } from "ethers";
import { ethers } from "hardhat";
import type { NodeCrowdMock, NodeStaking } from "../../../typechain-types";
import { deploy } from "../../../test/support/contracts/crosschain";
import {
  DAY,
  KIND,
  LOCK,
  MINIMUM,
  PRICE,
  TERMS,
  WEEK,
  deployCOSPool,
  deployNodes,
  fund,
  type COSFixture,
  type NodeFixture,
} from "../../../test/support/contracts/staking";
import { MAX_YEARLY_BPS } from "../../../deploy/parameters/staking";
import { CURVE, gasOf, type GasReport } from "../receipts";

/** Number of node stakes that the mock contract creates per transaction, to fill a pool with stakers. */
const CROWD = 120;

/** Advances the clock to the start of a new week. */
async function freshWeek(): Promise<void> {
  await time.increaseTo((BigInt(await time.latest()) / WEEK + 1n) * WEEK);
}

async function streaming<Fixture extends NodeFixture | COSFixture>(fixture: Fixture): Promise<Fixture> {
  const now = BigInt(await time.latest());
  await fund(fixture, fixture.pool, parseEther("100000000"), now + 3_000n * DAY);
  return fixture;
}

/**
 * Measures the gas of node staking in a pool that already has stakers. The first call of a week is measured separately,
 * because it also records the start of the week. Claims pay an account that holds no COS, and are measured both for a
 * position whose expiry was already settled and for one whose expiry the claim settles.
 */
async function nodeGas(): Promise<GasReport> {
  const { pool, alice, bob } = await streaming(await deployNodes({ cellularCap: 10, minTakenBps: 1_000 }));
  const stake = (): Promise<number> => gasOf(pool.connect(alice).pledge(KIND.cellular, 0, { value: PRICE[0] }));
  await pool.connect(bob).pledge(KIND.cellular, 0, { value: PRICE[0] });
  await freshWeek();
  await pool.sync();
  await freshWeek();
  const nodePledgeFirstOfWeek = await stake();
  const nodePledge = await stake();
  await stake();
  await time.increase(LOCK);
  await freshWeek();
  const nodeClaimThatEndsFour = await gasOf(pool.connect(alice).claim(2, receiver()));
  const nodeClaim = await gasOf(pool.connect(alice).claim(3, receiver()));
  const nodeWithdraw = await gasOf(pool.connect(alice).withdraw(2, alice));
  const nodeWithdrawToNew = await gasOf(pool.connect(alice).withdraw(3, receiver()));
  const nodeRepledge = await gasOf(pool.connect(alice).repledge(4, 0));
  return {
    nodePledge,
    nodePledgeFirstOfWeek,
    nodeClaim,
    nodeClaimThatEndsFour,
    nodeWithdraw,
    nodeWithdrawToNew,
    nodeRepledge,
  };
}

/**
 * Measures a claim in pools with 10, 1,000 and 10,000 stakers, both for a position whose expiry was already settled and
 * for one whose expiry the claim settles.
 */
async function nodeCurves(): Promise<GasReport> {
  const nodeClaimByStakers: Record<string, number> = {};
  const nodeClaimThatEndsItByStakers: Record<string, number> = {};
  for (const size of CURVE) {
    const { pool, alice } = await streaming(await deployNodes({ cellularCap: size + 3 }));
    for (let index = 0; index < 2; ++index) await pool.connect(alice).pledge(KIND.cellular, 0, { value: PRICE[0] });
    await time.increase(10);
    await pool.connect(alice).pledge(KIND.cellular, 0, { value: PRICE[0] });
    const first = await pool.endOf(2);
    const second = await pool.endOf(3);
    await crowd(pool, size);
    await time.setNextBlockTimestamp(first);
    await pool.connect(alice).claim(1, receiver());
    nodeClaimByStakers[size] = await gasOf(pool.connect(alice).claim(2, receiver()));
    const next = BigInt(await time.latest()) + 1n;
    if (second > next) await time.setNextBlockTimestamp(second);
    nodeClaimThatEndsItByStakers[size] = await gasOf(pool.connect(alice).claim(3, receiver()));
  }
  return { nodeClaimByStakers, nodeClaimThatEndsItByStakers };
}

async function crowd(pool: NodeStaking, size: number): Promise<void> {
  const mock = await deploy<NodeCrowdMock>("NodeCrowdMock");
  const [payer] = await ethers.getSigners();
  await setBalance(payer!.address, parseEther("100000"));
  // The other stakers join a day later, so that their positions expire after the measured ones.
  await time.increase(DAY);
  for (let left = size; left > 0; left -= CROWD) {
    const count = Math.min(CROWD, left);
    await mock.pledge(pool, count, { value: PRICE[0] * BigInt(count), gasLimit: 16_000_000 });
  }
}

/** Measures a call that settles 100 expired positions, whose end times are a quarter of a week apart. */
async function walkGas(): Promise<GasReport> {
  const { pool, alice } = await streaming(await deployNodes({ cellularCap: 100 }));
  for (let index = 0; index < 100; ++index) {
    await time.increase(WEEK / 4n);
    await pool.connect(alice).pledge(KIND.cellular, 0, { value: PRICE[0] });
  }
  await time.increase(2n * LOCK);
  return { hundredExpiries: await gasOf(pool.sync()) };
}

/** Measures the gas of COS staking, for an account that already has positions in a pool with other stakers. */
async function cosGas(): Promise<GasReport> {
  const { pool, alice, bob } = await streaming(await deployCOSPool(TERMS, undefined, MAX_YEARLY_BPS));
  const stake = (): Promise<number> => gasOf(pool.connect(alice).pledge(1, MINIMUM, 0));
  for (const account of [alice, bob]) await pool.connect(account).pledge(1, MINIMUM, 0);
  await freshWeek();
  const cosPledgeFirstOfWeek = await stake();
  const cosPledge = await stake();
  await time.increase(TERMS[1]!);
  await pool.sync();
  await pool.connect(bob).claim(2, receiver());
  const cosClaim = await gasOf(pool.connect(alice).claim(1, receiver()));
  const cosWithdraw = await gasOf(pool.connect(bob).withdraw(2, bob));
  return { cosPledge, cosPledgeFirstOfWeek, cosClaim, cosWithdraw };
}

let receivers = 0;

/** Returns an address that has not been used before. */
function receiver(): string {
  return new Wallet(id(`receiver ${toBeHex(++receivers)}`)).address;
}

export async function stakingGas(): Promise<GasReport> {
  return { ...(await nodeGas()), ...(await nodeCurves()), ...(await walkGas()), ...(await cosGas()) };
}
