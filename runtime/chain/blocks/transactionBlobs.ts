import { hexToBytes } from "../../../protocol/hex";
import { BLOB_BYTES } from "../../../protocol/layer2/batches/blobs";
import type { ServedBlob } from "../../ports";
import { bytes, fields, list } from "../endpoints/quantity";
import { RpcError, type Ask } from "../endpoints/rpc";

/** Length of a commitment and of a proof. */
const POINT_BYTES = 48;

/**
 * Blobs of a transaction: by BSC's method (BEP-336), otherwise by Anvil's, which has no proofs. BSC has no beacon nodes.
 * Undefined if the endpoint has none of this transaction; throws if it serves no blobs.
 */
export async function blobsOf(ask: Ask, transaction: string): Promise<readonly ServedBlob[] | undefined> {
  try {
    const response = await ask("eth_getBlobSidecarByTxHash", [transaction, true]);
    return response === null ? undefined : sidecarOf(fields(response, "blob sidecar").blobSidecar);
  } catch (error) {
    if (!(error instanceof RpcError)) throw error;
    const blobs = await ask("anvil_getBlobsByTransactionHash", [transaction]);
    return blobs === null ? undefined : parse(blobs, "blob", BLOB_BYTES).map((blob) => ({ blob }));
  }
}

function sidecarOf(response: unknown): readonly ServedBlob[] {
  const sidecar = fields(response, "blob sidecar");
  const blobs = parse(sidecar.blobs, "blob", BLOB_BYTES);
  const commitments = parse(sidecar.commitments ?? [], "commitment", POINT_BYTES);
  const proofs = parse(sidecar.proofs ?? [], "proof", POINT_BYTES);
  // Proofs of cells (EIP-7594) are many for each blob, and prove something else.
  if (proofs.length !== blobs.length) return blobs.map((blob) => ({ blob }));
  return blobs.map((blob, i) => {
    const [commitment, proof] = [commitments[i], proofs[i]];
    return commitment === undefined || proof === undefined ? { blob } : { blob, commitment, proof };
  });
}

function parse(response: unknown, what: string, length: number): readonly Uint8Array[] {
  return list(response, `${what}s`).map((each) => hexToBytes(bytes(each, what, length)));
}
