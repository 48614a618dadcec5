import { isHexString } from "ethers";
import { commonEpochLength, scheduleOf } from "../../../protocol/bsc/forks";
import type { ChainConfig } from "../../config/config";
import type { StoreLocation } from "../../../runtime/sql/sqlEngine";
import { RelayerError } from "../../../runtime/errors";
import { systemClock } from "../../../runtime/systemClock";
import { EndpointQuorum } from "../../../runtime/chain/endpointQuorum";
import { fields, toQuantity } from "../../../runtime/chain/endpoints/quantity";
import { RpcClient } from "../../../runtime/chain/endpoints/rpc";
import type { EpochMemory } from "../../../runtime/chain/finality/validatorSets";
import { Store } from "../../store/store";
import { ChainAccess } from "../chainAccess";
import { fail, find, type Finding } from "./finding";

/**
 * The number of blocks after a BSC epoch block before the new validator set starts voting, rounded up from 177 blocks
 * for 21 validators. An epoch block that is at least this old can be verified immediately.
 */
const SETTLED_BLOCKS = 200;
const CHECK_FOR_FORK =
  "Check the RPC endpoints and votes.trustedBlock. If they are correct, BSC has paused voting or activated a hard " +
  "fork. See docs/guides/operate/hard-forks.md";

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
  return isTrusted ? { ...finding, remedy: CHECK_FOR_FORK } : finding;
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
  const { number, hash } = await candidateBlock(chain, signal);
  return `your RPC endpoints report ${hash} as the hash of block ${number}`;
}

export interface CandidateBlock {
  readonly number: number;
  readonly hash: string;
}

/**
 * Returns a recent BSC epoch block that the operator can verify and then configure as the trusted block. Throws unless
 * all RPC endpoints report the same hash for it.
 */
export async function candidateBlock(chain: ChainConfig, signal: AbortSignal): Promise<CandidateBlock> {
  const epochLength = commonEpochLength(scheduleOf(chain.forks, chain.votes?.epochLength));
  const head = Number(await new ChainAccess(chain).request("eth_blockNumber", [], signal));
  const number = Math.max(0, Math.floor((head - SETTLED_BLOCKS) / epochLength) * epochLength);
  const [hash, ...others] = await Promise.all(
    chain.endpoints.map(async ({ url }) => {
      const rpc = new RpcClient(url, chain.requestTimeoutMs);
      return fields(await rpc.request("eth_getBlockByNumber", [toQuantity(BigInt(number)), false], signal), "block")
        .hash;
    }),
  );
  if (isHexString(hash, 32) && others.every((other) => other === hash)) return { number, hash };
  return fail(
    `The RPC endpoints disagree on the hash of block ${number}. Compare each with a block explorer, and ` +
      `replace any that is wrong.`,
  );
}
