import { isHexString } from "ethers";
import { builtInForks, commonEpochLength, scheduleOf, type Fork } from "../../../protocol/bsc/forks";
import { RelayerError } from "../../errors";
import { EndpointPool } from "../endpoints/endpointPool";
import { fields, quantity, toQuantity } from "../endpoints/quantity";

/**
 * The number of blocks after a BSC epoch block before the new validator set starts voting, rounded up from 177 blocks
 * for 21 validators. An epoch block that is at least this old can be verified immediately.
 */
const SETTLED_BLOCKS = 200;

export interface EpochBlockOptions {
  readonly urls: readonly string[];
  readonly chainId: bigint;
  /** The timeout of one request, in milliseconds. Defaults to 5,000. */
  readonly timeoutMs?: number | undefined;
  /** The chain's hard forks in order of activation. Defaults to those that this version knows. */
  readonly forks?: readonly Fork[] | undefined;
  /** The epoch length before the first of `forks`, in blocks. Defaults to BSC's. */
  readonly epochLength?: number | undefined;
}

export interface EpochBlock {
  readonly number: number;
  readonly hash: string;
}

/**
 * Returns the newest BSC epoch block that can serve as `votes.trustedBlock`. On a chain that is too young to have one,
 * this is the genesis block. Only the RPC endpoints vouch for the hash.
 * @throws `ENDPOINT_DISAGREEMENT` unless all endpoints report the same hash, or the error of an endpoint that fails.
 */
export async function recentEpochBlock(options: EpochBlockOptions, signal: AbortSignal): Promise<EpochBlock> {
  const { urls, chainId, timeoutMs = 5_000, forks = builtInForks(chainId) } = options;
  const { endpoints } = new EndpointPool({ chainId, endpoints: urls, timeoutMs });
  const epochLength = commonEpochLength(scheduleOf(forks, options.epochLength));
  const heads = await Promise.all(
    endpoints.map(async (endpoint) => quantity(await endpoint.ask("eth_blockNumber", [], signal), "block number")),
  );
  // An endpoint that is far behind must cause an error, instead of a block that is too old to be trusted.
  const head = Math.max(...heads.map(Number));
  const number = Math.max(0, Math.floor((head - SETTLED_BLOCKS) / epochLength) * epochLength);
  const [hash, ...others] = await Promise.all(
    endpoints.map(async (endpoint) => {
      const block = await endpoint.ask("eth_getBlockByNumber", [toQuantity(BigInt(number)), false], signal);
      return block === null ? undefined : fields(block, "block").hash;
    }),
  );
  if (isHexString(hash, 32) && others.every((other) => other === hash)) return { number, hash };
  throw new RelayerError(
    "ENDPOINT_DISAGREEMENT",
    `The RPC endpoints disagree on the hash of block ${number}. Compare each with a block explorer, and ` +
      `replace any that is wrong.`,
  );
}
