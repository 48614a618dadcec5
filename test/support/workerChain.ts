import { clearSnapshots, reset, time } from "@nomicfoundation/hardhat-network-helpers";
import hre from "hardhat";
import type { RootHookObject } from "mocha";

// Loaded by each process of a parallel Hardhat run. Its files share one chain, in an order that changes from run to run.

// `hre.ethers` is a proxy that formats a stack trace at each access.
Object.assign(hre, { ethers: { ...hre.ethers } });

/** Tests of locks let years pass. They add up, and deployments refuse a start after the year 2106. */
const MOST_AHEAD_SECONDS = 20 * 365 * 86_400;

export const mochaHooks: RootHookObject = {
  /** Gives a file a new chain if earlier ones have moved the clock too far. */
  async beforeAll() {
    if ((await time.latest()) < Date.now() / 1_000 + MOST_AHEAD_SECONDS) return;
    await reset();
    await clearSnapshots();
  },
};
