import * as z from "zod";
import { address, uint64, lowercaseHex } from "../../../runtime/json";
import type { Attestation, RotationAttestation } from "../../../runtime/ports";

/**
 * Messages of the attestation endpoint: JSON with integers as decimal strings. Server and client use the same codecs.
 */

/** Most attestations or messages per answer. */
export const PAGE_LIMIT = 256;
/** Longest wait of a request for news. */
export const WAIT_LIMIT_MS = 25_000;
/** Most signers in a set. */
const SIGNERS_LIMIT = 64;

const [bytes32, signature] = [lowercaseHex(32), lowercaseHex(64)];

const target = z.object({ chainId: uint64, gateway: address });

const attestationCodec = z.object({
  header: z.object({
    source: uint64,
    sourceBlock: uint64,
    epoch: uint64,
    toSeq: uint64,
    acc: bytes32,
    ackSeq: uint64,
    resAcc: bytes32,
  }),
  target,
  signer: address,
  signature,
});

const rotationAttestationCodec = z.object({
  rotation: z.object({ epoch: uint64, validUntil: uint64, signers: z.array(address).max(SIGNERS_LIMIT) }),
  target,
  signer: address,
  signature,
});

const attestationsPage = z.object({ attestations: z.array(attestationCodec).max(PAGE_LIMIT) });
const rotationsPage = z.object({ rotations: z.array(rotationAttestationCodec).max(PAGE_LIMIT) });

/** Parses an answer to `/attestations`; throws a ZodError if invalid. */
export function parseAttestations(body: unknown): readonly Attestation[] {
  return attestationsPage.parse(body).attestations;
}

/** Parses an answer to `/rotations`; throws a ZodError if invalid. */
export function parseRotations(body: unknown): readonly RotationAttestation[] {
  return rotationsPage.parse(body).rotations;
}
