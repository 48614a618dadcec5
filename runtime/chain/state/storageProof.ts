import { proveAccount, type ProvenAccount } from "../../../protocol/proofs/accountProof";
import { InvalidProof } from "../../../protocol/proofs/merkleTrie";
import { RelayerError } from "../../errors";
import { bytes, fields, list } from "../endpoints/quantity";

/**
 * Verifies an `eth_getProof` response with {@link proveAccount}.
 * @throws `PROOF_INVALID` if the proof is invalid.
 */
export function verifyAccount(
  stateRoot: string,
  account: string,
  slots: readonly string[],
  response: unknown,
): ProvenAccount {
  const { accountProof, storageProof } = fields(response, "eth_getProof");
  // Nodes may leave out the storage of an account that does not exist.
  const storage = list(storageProof ?? [], "storageProof").flatMap((entry) =>
    nodesOf(fields(entry, "storage proof").proof ?? []),
  );
  try {
    return proveAccount(stateRoot, account, slots, { account: nodesOf(accountProof), storage });
  } catch (error) {
    if (!(error instanceof InvalidProof)) throw error;
    throw new RelayerError("PROOF_INVALID", error.message, { retriable: true, alert: true });
  }
}

function nodesOf(proof: unknown): readonly string[] {
  return list(proof, "proof").map((node) => bytes(node, "proof node"));
}
