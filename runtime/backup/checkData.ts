import { RelayerError, type RelayerErrorCode } from "../errors";
import type { CheckedData } from "./dataItems";

const MISMATCHES: readonly RelayerErrorCode[] = ["DATA_TOO_NEW", "STORE_INCOMPATIBLE"];

/** True for the error of data that belongs to another release or deployment. */
export const isMismatch = (error: unknown): error is RelayerError =>
  error instanceof RelayerError && MISMATCHES.includes(error.code);

/**
 * Checks that this release can serve everything that a program stores, without changing any of it. Call it before the
 * first store is migrated, so that the previous release still starts if this one refuses to.
 *
 * Data that cannot be read is no mismatch. Its owner reports it, repairs it or waits for it when it opens the data.
 * @throws DATA_TOO_NEW or STORE_INCOMPATIBLE, for the first item of the list that has a mismatch.
 */
export async function checkData(items: readonly CheckedData[]): Promise<void> {
  const outcomes = await Promise.allSettled(items.map(async ({ check }) => check?.()));
  for (const outcome of outcomes) {
    if (outcome.status === "rejected" && isMismatch(outcome.reason)) throw outcome.reason;
  }
}
