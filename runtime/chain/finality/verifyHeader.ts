import { hashesTo, headerHash, unknownFields, type RpcHeader } from "../../../protocol/proofs/blockHeader";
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

/** The maximum number of unknown fields that an error names. */
const MAX_NAMED_FIELDS = 5;

/**
 * Returns the sentences to append to an error about a header that does not match its hash, or an empty string if the
 * header has no unknown fields. Any endpoint can invent a field, so this changes only the wording. The header is
 * rejected, and counted against the endpoint, like any other that does not match.
 */
export function updateAdvice(header: RpcHeader): string {
  const names = unknownFields(header).slice(0, MAX_NAMED_FIELDS);
  if (names.length === 0) return "";
  return (
    `. The header has fields that this version does not know (${names.map(printable).join(", ")}). If other RPC ` +
    "providers return them too, a hard fork has changed the header format, and you must update this program. " +
    "Otherwise, this endpoint is faulty"
  );
}

const printable = (name: string): string => name.slice(0, 40).replace(/\W/g, "?");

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
      `the block header does not match the block hash that the endpoint reported${updateAdvice(header)}`,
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
