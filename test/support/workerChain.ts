import hre from "hardhat";
import type { Context, RootHookObject } from "mocha";
import { startChain } from "../../tools/hardhat/startChain";
import { steadyClock } from "../../tools/hardhat/steadyClock";
import { runsIn } from "./beforeTests";
import { resetChain, restoreChain } from "./sharedFixture";

// Loaded by each process of a parallel Hardhat run. Its files share one chain, in an order that changes from run to run.

// `hre.ethers` is a proxy that formats a stack trace at each access.
Object.assign(hre, { ethers: { ...hre.ethers } });

/** The folders whose tests run no code that compares the chain's clock with the real one. */
const WITH_STEADY_CLOCK = ["contracts", "security"];

let started: Promise<void> | undefined;

export const mochaHooks: RootHookObject = {
  /** Gives each file a chain on which no other file has left anything but a shared fixture. */
  async beforeAll(this: Context) {
    started ??= startChain(hre);
    await started;
    const isSteady = WITH_STEADY_CLOCK.some((folder) => runsIn(this, folder));
    if (isSteady === steadyClock.isOn) return restoreChain();
    steadyClock.isOn = isSteady;
    // A snapshot includes the timestamp that was set for the next block, so it fits only one kind of clock.
    return resetChain();
  },

  /**
   * Ends a file after a test that has timed out. That test is still running, and may block the tests after it. A worker
   * reports only at the end of a file, so a series of timeouts would look like a run that hangs without a failure.
   */
  afterEach(this: Context) {
    if (this.currentTest?.timedOut) throw new Error("A test timed out, so the rest of its file did not run.");
  },
};
