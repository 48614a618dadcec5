import { clearSnapshots, loadFixture, reset, time } from "@nomicfoundation/hardhat-network-helpers";

/*
 * The files of a test process share one chain. Its snapshots form a stack, so restoring one discards all later ones.
 * This module keeps one expensive fixture at the bottom of that stack, where it outlives the file that first loaded it.
 */

const WEEK_SECONDS = 7 * 86_400;
/** A Friday, 01:10 UTC. Contracts count hours, days and weeks from 1970 on, which began on a Thursday. */
const START_IN_WEEK_SECONDS = 86_400 + 4_200;

/** Starts the chain at a fixed time of the week. Otherwise a day or a week would sometimes end in the middle of a test. */
async function emptyChain(): Promise<void> {
  const week = Math.floor((await time.latest()) / WEEK_SECONDS);
  await time.increaseTo((week + 1) * WEEK_SECONDS + START_IN_WEEK_SECONDS);
}

let shared: () => Promise<unknown> = emptyChain;

/**
 * Like `loadFixture`, but the fixture runs on an empty chain, and is kept for later files until one of them shares
 * another. This discards everything that the test has done on the chain so far, so call it first.
 */
export async function loadSharedFixture<Result>(fixture: () => Promise<Result>): Promise<Result> {
  if (fixture !== shared) await loadFixture(emptyChain);
  shared = fixture;
  return loadFixture(fixture).catch((error: unknown) => {
    // Otherwise the failure would repeat before every later file.
    shared = emptyChain;
    throw error;
  });
}

/** Undoes what earlier files have done on the chain, apart from the shared fixture. */
export async function restoreChain(): Promise<void> {
  await loadFixture(shared);
}

/** Replaces the chain with an empty one. Use this instead of `hardhat_reset`, which invalidates all snapshots. */
export async function resetChain(): Promise<void> {
  await reset();
  await clearSnapshots();
  shared = emptyChain;
  await loadFixture(emptyChain);
}
