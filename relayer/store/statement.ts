import * as z from "zod";
import {
  headerDigest,
  rotationDigest,
  type Header,
  type Rotation,
  type Target,
} from "../../protocol/crosschain/header";
import { certificateDigest, type Certificate, type RollupTarget } from "../../protocol/layer2/batches/certificate";
import { address, lowercaseHex } from "../../runtime/json";

/** Something that validators sign, together with the contract that the signature is for. */
export type Content =
  | { readonly header: Header; readonly target: Target }
  | { readonly rotation: Rotation; readonly target: Target }
  | { readonly certificate: Certificate; readonly target: RollupTarget };

/** A lane header, rotation or batch certificate with one 64-byte EIP-2098 signature and its checksummed signer. */
export type Statement = Content & { readonly signer: string; readonly signature: string };

export const kindOf = (content: Content): "header" | "rotation" | "certificate" =>
  "header" in content ? "header" : "rotation" in content ? "rotation" : "certificate";

/** Returns the EIP-712 digest that validators sign. */
export function digestOf(content: Content): string {
  if ("header" in content) return headerDigest(content.header, content.target);
  if ("rotation" in content) return rotationDigest(content.rotation, content.target);
  return certificateDigest(content.certificate, content.target);
}

/**
 * A decimal integer of up to 64 bits. The peer API stops at 63 bits, but the contracts accept all 64, so a forger could
 * otherwise escape by signing a number that cannot be parsed.
 */
export const anyUint64 = z
  .string()
  .regex(/^(0|[1-9][0-9]{0,19})$/, "expected a decimal integer")
  .transform((value) => BigInt(value))
  .refine((value) => value < 2n ** 64n, "must be less than 2^64");

const bytes32 = lowercaseHex(32);
const target = z.object({ chainId: anyUint64, gateway: address });
const signed = z.object({ signer: address, signature: lowercaseHex(64) });
const certificate = { batchHash: bytes32, number: anyUint64, epoch: anyUint64 };

export const signedHeaderSchema = signed.extend({
  header: z.object({
    source: anyUint64,
    sourceBlock: anyUint64,
    epoch: anyUint64,
    toSeq: anyUint64,
    acc: bytes32,
    ackSeq: anyUint64,
    resAcc: bytes32,
  }),
  target,
});

export const signedRotationSchema = signed.extend({
  rotation: z.object({ epoch: anyUint64, validUntil: anyUint64, signers: z.array(address) }),
  target,
});

/** A certificate in the format of the peer API, which does not name the rollup. */
export const signedCertificateSchema = signed.extend(certificate);

/** Parses the result of applying `toJson` to a {@link Statement}. It does not verify the signature. */
export const statementSchema = z.union([
  signedHeaderSchema,
  signedRotationSchema,
  signed.extend({ certificate: z.object(certificate), target: z.object({ chainId: anyUint64, rollup: address }) }),
]);
