import { documentLink } from "../../../runtime/hints";
import type { ChainConfig } from "../../config/config";
import type { StoreLocation } from "../../../runtime/sql/sqlEngine";
import { RelayerError } from "../../../runtime/errors";
import { systemClock } from "../../../runtime/systemClock";
import { EndpointQuorum } from "../../../runtime/chain/endpointQuorum";
import { recentEpochBlock } from "../../../runtime/chain/finality/recentEpochBlock";
import type { EpochMemory } from "../../../runtime/chain/finality/validatorSets";
import { Store } from "../../store/store";
import { probeOptionsOf } from "./endpointFindings";
import { fail, find, type Finding } from "./finding";

const forkRemedy = (): string =>
  "Check the RPC endpoints and votes.trustedBlock. If they are correct, BSC has paused voting or activated a hard " +
  `fork. See ${documentLink("docs/guides/operate/hard-forks.md")}`;

/**
 * Checks that BSC finality can be verified from validator votes, in the same way as the running relayer does it. If the
 * trusted block is missing or too old, the finding suggests a new one for the operator to verify.
 */
export async function trustedBlockFinding(
  chain: ChainConfig,
  location: StoreLocation,
  signal: AbortSignal,
): Promise<Finding> {
  const remedy =
    "Verify the block hash with two sources that are independent of each other and of your RPC providers, such " +
    "as two block explorers. Then set it as " +
    `chains[${chain.name}].votes.trustedBlock`;
  let isTrusted = false;
  const finding = await find(chain.name, "verifies finality from BSC validator votes", remedy, async () => {
    const { votes } = chain;
    if (votes === undefined) return fail(`no trusted block is configured; ${await candidate(chain, signal)}`);
    const checked = { ...votes, forks: chain.forks, memory: memoryIn(location, chain.chainId), clock: systemClock };
    try {
      const reader = new EndpointQuorum({ ...chain, timeoutMs: chain.requestTimeoutMs, votes: checked });
      const { number } = await reader.finalized(signal);
      return `block ${number} is finalized`;
    } catch (error) {
      isTrusted = !(error instanceof RelayerError) || error.code !== "TRUST_EXPIRED";
      if (isTrusted) throw error;
      const cause = "the last verified validator set is more than five days old, or was replaced while voting paused";
      return fail(`${cause}; ${await candidate(chain, signal)}`);
    }
  });
  return isTrusted ? { ...finding, remedy: forkRemedy() } : finding;
}

/**
 * Returns a read-only view of the last verified BSC epoch in the relayer's database. It loads nothing if the database
 * does not exist yet.
 */
function memoryIn(location: StoreLocation, chainId: bigint): EpochMemory {
  return {
    async load() {
      const store = await Store.openReadOnly(location).catch(() => undefined);
      try {
        return await store?.followedEpochs.last(chainId);
      } finally {
        await store?.close();
      }
    },
    save: async () => undefined,
  };
}

async function candidate(chain: ChainConfig, signal: AbortSignal): Promise<string> {
  const { number, hash } = await recentEpochBlock(probeOptionsOf(chain), signal);
  return `your RPC endpoints report ${hash} as the hash of block ${number}`;
}
