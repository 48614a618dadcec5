import * as z from "zod";
import { address, uint64, lowercaseHex } from "../../../runtime/json";
import type { Attestation, RotationAttestation } from "../../../runtime/ports";

/**
 * The wire format of the attestation API, which is JSON with integers encoded as decimal strings. The server and the
 * client use the same codecs.
 */

/** The maximum number of attestations or messages in one response. */
export const PAGE_LIMIT = 256;
/** The maximum time that a long-poll request waits for new attestations. */
export const WAIT_LIMIT_MS = 25_000;
/** The maximum number of signers in a signer set. */
const SIGNERS_LIMIT = 64;

const bytes32 = lowercaseHex(32);
const signature = lowercaseHex(64);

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

/**
 * Parses a response from `/attestations`.
 * @throws ZodError if the response is malformed.
 */
export function parseAttestations(body: unknown): readonly Attestation[] {
  return attestationsPage.parse(body).attestations;
}

/**
 * Parses a response from `/rotations`.
 * @throws ZodError if the response is malformed.
 */
export function parseRotations(body: unknown): readonly RotationAttestation[] {
  return rotationsPage.parse(body).rotations;
}
