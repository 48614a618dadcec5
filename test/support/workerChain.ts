import { clearSnapshots, reset, time } from "@nomicfoundation/hardhat-network-helpers";
import hre from "hardhat";
import type { Context, RootHookObject } from "mocha";
import { steadyClock } from "../../tools/hardhat/steadyClock";
import { runsIn } from "./beforeTests";

// Loaded by each process of a parallel Hardhat run. Its files share one chain, in an order that changes from run to run.

// `hre.ethers` is a proxy that formats a stack trace at each access.
Object.assign(hre, { ethers: { ...hre.ethers } });

/** Tests of locks let years pass. They add up, and deployments refuse a start after the year 2106. */
const MAX_AHEAD_SECONDS = 20 * 365 * 86_400;

const WEEK_SECONDS = 7 * 86_400;
/** A Friday, 01:10 UTC. Contracts count hours, days and weeks from 1970 on, which began on a Thursday. */
const START_IN_WEEK_SECONDS = 86_400 + 4_200;

/** The folders whose tests run no code that compares the chain's clock with the real one. */
const WITH_STEADY_CLOCK = ["contracts", "security"];

export const mochaHooks: RootHookObject = {
  /**
   * Gives a file a new chain if earlier ones have moved the clock too far, and starts it at the same time of the week
   * in each run: otherwise a day or a week would now and then end between two steps of a test.
   */
  async beforeAll(this: Context) {
    const isSteady = WITH_STEADY_CLOCK.some((folder) => runsIn(this, folder));
    // A snapshot includes the timestamp that was set for the next block.
    if (isSteady !== steadyClock.isOn) await clearSnapshots();
    steadyClock.isOn = isSteady;
    if ((await time.latest()) >= Date.now() / 1_000 + MAX_AHEAD_SECONDS) {
      await reset();
      await clearSnapshots();
    }
    await time.increaseTo(
      (Math.floor((await time.latest()) / WEEK_SECONDS) + 1) * WEEK_SECONDS + START_IN_WEEK_SECONDS,
    );
  },

  /**
   * Ends a file after a test that has timed out. That test is still running, and may block the tests after it. A worker
   * reports only at the end of a file, so a series of timeouts would look like a run that hangs without a failure.
   */
  afterEach(this: Context) {
    if (this.currentTest?.timedOut) throw new Error("A test timed out, so the rest of its file did not run.");
  },
};
