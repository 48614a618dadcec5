import { RLP } from "@ethereumjs/rlp";
import { N, Signature, recoverAddress, toBeHex } from "ethers";
import { hexToBytes, isHexBytes } from "../../protocol/hex";
import { RelayerError } from "../errors";
import type { UnsignedTransaction } from "../ports";
import { encodeSigned, fieldsOf, signingHash } from "../txManager/envelope";

const invalid = (message: string): RelayerError => new RelayerError("SIGNATURE_INVALID", message, { retriable: true });

/** Returns the signature if `address` made it over `digest` in the low-s form that chains accept (EIP-2). */
function verified(digest: string, address: string, r: bigint, s: bigint, yParity: bigint): Signature {
  let signature: Signature | undefined;
  let signer: string | undefined;
  try {
    signature = Signature.from({ r: toBeHex(r, 32), s: toBeHex(s, 32), v: 27 + Number(yParity) });
    if (s <= N / 2n && (yParity === 0n || yParity === 1n)) signer = recoverAddress(digest, signature);
  } catch {
    // A signature that cannot be parsed or recovered is reported below.
  }
  if (signature === undefined || signer === undefined) throw invalid("The signature is malformed.");
  if (signer !== address) throw invalid(`The signature is not from ${address}, or it is for different content.`);
  return signature;
}

/**
 * Verifies a remote signer's response to a request for an EIP-712 signature.
 * @param result 65 bytes of hex: `r`, `s` and `v`, where `v` is 27 or 28, or 0 or 1.
 * @throws `SIGNATURE_INVALID` unless it is a signature by `address` over `digest`.
 */
export function verifySignature(result: unknown, digest: string, address: string): Signature {
  if (typeof result !== "string" || !/^0x[0-9a-f]{130}$/i.test(result)) {
    throw invalid("The response is not a 65-byte signature.");
  }
  const part = (from: number, to?: number): bigint => BigInt(`0x${result.slice(from, to)}`);
  const v = part(130);
  return verified(digest, address, part(2, 66), part(66, 130), v >= 27n ? v - 27n : v);
}

/** Decodes a signed transaction into its type and its RLP fields, which end with the three parts of the signature. */
function decode(raw: unknown) {
  try {
    if (typeof raw !== "string" || !isHexBytes(raw)) return undefined;
    const bytes = hexToBytes(raw);
    const [first = 0] = bytes;
    // A legacy transaction starts with the header of an RLP list, and any other with its type (EIP-2718).
    const type = first < 0x80 ? first : 0;
    const list = RLP.decode(type === 0 ? bytes : bytes.subarray(1));
    if (!Array.isArray(list)) return undefined;
    // In the network form of a blob transaction, the transaction is the first element (EIP-4844).
    const fields = type === 3 && Array.isArray(list[0]) ? list[0] : list;
    const numberOf = (part: unknown) => BigInt(`0x0${Buffer.from(part as Uint8Array).toString("hex")}`);
    const [v, r, s] = fields.slice(-3).map(numberOf);
    return v === undefined || r === undefined || s === undefined ? undefined : { type, fields, v, r, s };
  } catch {
    return undefined;
  }
}

/**
 * Verifies a remote signer's response to a request for a signed transaction, and returns that transaction as hex,
 * without a sidecar. A signer can change a transaction before it signs, so every field must equal the request.
 * @throws `SIGNATURE_INVALID` unless `address` signed exactly `wanted`. The message names the fields that differ.
 */
export function verifyTransaction(raw: unknown, wanted: UnsignedTransaction, address: string): string {
  const signed = decode(raw);
  if (signed === undefined) throw invalid("The response is not a signed transaction.");
  const { type, fields, v, r, s } = signed;
  if (type !== wanted.type) {
    throw invalid(`The signer returned a transaction of type ${type}, but type ${wanted.type} was requested.`);
  }
  const changed = Object.entries(fieldsOf(wanted))
    .filter(([, value], index) => Buffer.compare(RLP.encode(value), RLP.encode(fields[index])) !== 0)
    .map(([name]) => name);
  // A legacy transaction has its chain ID in `v` (EIP-155).
  const yParity = type === 0 ? v - 35n - 2n * wanted.chainId : v;
  if (type === 0 && yParity !== 0n && yParity !== 1n) changed.push("chainId");
  if (changed.length > 0) throw invalid(`The signer changed these fields of the transaction: ${changed.join(", ")}.`);
  return encodeSigned(wanted, verified(signingHash(wanted), address, r, s, yParity));
}
