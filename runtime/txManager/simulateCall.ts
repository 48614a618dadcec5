import { ROLLUP } from "../../protocol/abi/rollup";
import { versionedHash } from "../../protocol/layer2/batches/versionedHash";
import { revertName } from "../chain/callResult";
import type { EndpointPool } from "../chain/endpoints/endpointPool";
import { toQuantity } from "../chain/endpoints/quantity";
import { ContractRevert } from "../errors";
import type { TransactionRequest } from "./transactionStore";

/** What a call would do in the latest block. It is `unknown` if no endpoint could simulate the call. */
export type Simulation = "succeeds" | "reverts" | "unknown";

/** Simulates a stored call. A single RPC provider cannot make it count as reverting while another one responds. */
export async function simulateCall(
  pool: Pick<EndpointPool, "first">,
  { sender, to, data, value = 0n, gasLimit, blobs }: TransactionRequest,
  signal: AbortSignal,
): Promise<Simulation> {
  const blobVersionedHashes = blobs?.map(({ commitment }) => versionedHash(commitment));
  const call = { from: sender, to, data, value: toQuantity(value), gas: toQuantity(gasLimit), blobVersionedHashes };
  try {
    await pool.first((endpoint, until) => endpoint.ask("eth_call", [call, "latest"], until), signal);
    return "succeeds";
  } catch (error) {
    signal.throwIfAborted();
    if (!(error instanceof ContractRevert)) return "unknown";
    // Some nodes ignore the blob hashes of a call. The rollup checks its blobs last, so everything else was valid.
    const lacksOnlyBlobs = blobs !== undefined && revertName(ROLLUP, error) === "SegmentsOutOfRange";
    return lacksOnlyBlobs ? "succeeds" : "reverts";
  }
}
