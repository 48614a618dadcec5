import { hashesTo, headerHash, type RpcHeader } from "../../../protocol/proofs/blockHeader";
import { RelayerError } from "../../errors";
import type { VerifiedBlock } from "../../ports";
import { bytes, fields, quantity } from "../endpoints/quantity";

/** A verified block with the header fields that only this folder needs. */
export interface VerifiedHeader extends VerifiedBlock {
  readonly logsBloom: string;
}

function isHashOf(header: RpcHeader, hash: string): boolean {
  try {
    return hashesTo(header, hash);
  } catch (cause) {
    throw new RelayerError("ENDPOINT_UNAVAILABLE", `malformed RPC response: ${(cause as Error).message}`, {
      retriable: true,
      cause,
    });
  }
}

/**
 * Verifies that a header hashes to its claimed hash. Some nodes return fields that the block's hardfork does not have
 * yet, so shorter encodings count too; any match commits to all fields returned here.
 */
export function verifyHeader(raw: unknown): VerifiedHeader {
  const header = fields(raw, "block header");
  const claimed = bytes(header.hash, "block hash", 32);
  if (!isHashOf(header, claimed)) {
    throw new RelayerError(
      "HEADER_HASH_MISMATCH",
      "the block header does not match the block hash that the endpoint reported",
      {
        retriable: true,
        alert: true,
        context: { number: String(header.number), claimed, computed: headerHash(header) },
      },
    );
  }
  return {
    number: quantity(header.number, "block number"),
    hash: claimed,
    parentHash: bytes(header.parentHash, "parent hash", 32),
    stateRoot: bytes(header.stateRoot, "state root", 32),
    timestamp: quantity(header.timestamp, "timestamp"),
    logsBloom: bytes(header.logsBloom, "logs bloom", 256),
  };
}
