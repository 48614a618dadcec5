import * as z from "zod";
import { builtInForks, type Fork } from "../../protocol/bsc/forks";
import { isBsc, isLocalChain } from "../../protocol/chains";
import { parseTime } from "../../protocol/input/time";
import type { AddIssue } from "../../runtime/config/endpointRules";
import { numberSetting } from "../../runtime/config/values";

const activationTime = numberSetting(
  (text) => Number(parseTime(text)),
  "Expected the activation time, such as 1800000000 or 2027-01-15T08:00:00Z",
).refine((time) => time > 0, "Expected a time after the start of 1970");
const blocks = (min: number, max: number): z.ZodInt =>
  z.int("Expected a number of blocks").min(min, `Expected at least ${min}`).max(max, `Expected at most ${max}`);

/** The schema of a chain's `forks` setting. */
export const forksSchema = z
  .array(
    z.strictObject({
      name: z
        .string("Expected the name of the fork")
        .min(1, "Expected the name of the fork")
        .describe("Name of the fork. It overrides a built-in fork with the same name."),
      time: activationTime.describe("Activation time, in Unix seconds."),
      epochLength: blocks(2, 100_000)
        .optional()
        .describe("Number of blocks in an epoch. Give it only if the fork changes it."),
      voteInterval: blocks(1, 8)
        .optional()
        .describe("Validators vote once in this many blocks. Give it only if the fork changes it."),
    }),
  )
  .prefault([]);

/**
 * Returns a chain's built-in and configured forks in order of activation. A configured fork overrides the built-in one
 * with the same name, so that a postponed fork needs no update.
 */
export function forksOf(chainId: bigint, configured: readonly Fork[]): readonly Fork[] {
  const byName = new Map<string, Fork>();
  for (const fork of [...builtInForks(chainId), ...configured]) {
    byName.set(fork.name.toLowerCase(), { ...byName.get(fork.name.toLowerCase()), ...fork });
  }
  return [...byName.values()].sort((a, b) => a.time - b.time);
}

interface GivenChain {
  readonly chainId: bigint;
  readonly finality: string;
  readonly votes?: unknown;
  readonly forks: readonly Fork[];
  readonly quorumFallback: boolean;
}

/**
 * Reports settings that would make the relayer accept blocks that are not final, or that have no effect on this chain.
 * @param isSlashable True if the validator can be slashed for signing data from a block that a reorg removes.
 */
export function validateFinality(chain: GivenChain, isSlashable: boolean, addIssue: AddIssue): void {
  const { chainId, finality, votes, forks, quorumFallback } = chain;
  const hasVotes = votes !== undefined || isBsc(chainId);
  if (quorumFallback && !hasVotes) {
    addIssue(["quorumFallback"], "This chain has no validator votes and always uses an RPC quorum. Remove the key.");
  }
  forks.forEach(({ name, epochLength, voteInterval }, index) => {
    if (forks.slice(0, index).some((earlier) => earlier.name.toLowerCase() === name.toLowerCase())) {
      addIssue(["forks", index, "name"], `The fork ${name} is listed twice. Remove one entry.`);
    }
    if (!hasVotes && (epochLength ?? voteInterval) !== undefined) {
      addIssue(["forks", index], "This chain has no validator votes. Remove epochLength and voteInterval.");
    }
  });
  if (isLocalChain(chainId)) return;
  if (finality === "latest") addIssue(["finality"], "The latest tag is only allowed on local chains. Use finalized.");
  if (finality === "safe" && (quorumFallback || (isSlashable && votes === undefined))) {
    addIssue(
      ["finality"],
      "A reorg can remove a safe block, and signing data from a removed block of the home chain gets a validator " +
        "slashed. Use finalized.",
    );
  }
}
