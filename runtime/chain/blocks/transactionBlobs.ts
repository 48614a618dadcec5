import { hexToBytes } from "../../../protocol/hex";
import { BLOB_BYTES } from "../../../protocol/layer2/batches/blobs";
import type { ServedBlob } from "../../ports";
import { bytes, fields, list } from "../endpoints/quantity";
import { RpcError, type Ask } from "../endpoints/rpc";

/** Length in bytes of a KZG commitment or proof. */
const POINT_BYTES = 48;

/**
 * Fetches a transaction's blobs from an execution node, because BSC has no beacon nodes. Tries BSC's RPC method
 * (BEP-336) first and then Anvil's, which returns no proofs.
 * @returns The blobs, or undefined if the endpoint has none for this transaction.
 * @throws If the endpoint does not serve blobs at all.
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
  // Ignore cell proofs (EIP-7594). There are many per blob, and they cannot be used as blob proofs.
  if (proofs.length !== blobs.length) return blobs.map((blob) => ({ blob }));
  return blobs.map((blob, i) => {
    const commitment = commitments[i];
    const proof = proofs[i];
    return commitment === undefined || proof === undefined ? { blob } : { blob, commitment, proof };
  });
}

function parse(response: unknown, what: string, length: number): readonly Uint8Array[] {
  return list(response, `${what}s`).map((each) => hexToBytes(bytes(each, what, length)));
}
