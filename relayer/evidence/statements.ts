import { ZeroHash, concat, dataSlice, keccak256 } from "ethers";
import * as z from "zod";
import { GATEWAY } from "../../protocol/abi/gateway";
import { ROLLUP } from "../../protocol/abi/rollup";
import { decodeDelivery } from "../../protocol/crosschain/delivery";
import { recoverSigner } from "../../protocol/crosschain/header";
import type { RollupTarget } from "../../protocol/layer2/batches/certificate";
import { toJson } from "../../runtime/json";
import {
  digestOf,
  signedCertificateSchema,
  signedHeaderSchema,
  signedRotationSchema,
  type Content,
  type Statement,
} from "../store/statement";

/** Size of the ABI-encoded batch that is the first argument of `certify`. The batch hash is the hash of these bytes. */
const BATCH_BYTES = 14 * 32;

/** A content with 64-byte EIP-2098 signatures that have not been verified. */
export interface SignedContent {
  readonly content: Content;
  readonly signatures: readonly string[];
}

/** The contracts of one chain that accept validators' signatures. */
export interface Recipients extends RollupTarget {
  readonly gateway: string;
}

/**
 * Recovers the signer of each signature.
 * @throws If a signature is malformed.
 */
export function recoverStatements({ content, signatures }: SignedContent): Statement[] {
  const digest = digestOf(content);
  return signatures.map((signature) => ({ ...content, signer: recoverSigner(digest, signature), signature }));
}

/**
 * Decodes the calldata of `Gateway.deliver`, `Gateway.rotate` or `Rollup.certify`.
 * @throws If the calldata is malformed or calls another function.
 */
export function decodeSignedCall(calldata: string, { chainId, gateway, rollup }: Recipients): SignedContent {
  // Append zeros, because a contract accepts calldata without its trailing padding, but ethers does not.
  const data = concat([calldata, ZeroHash]);
  const target = { chainId, gateway };
  const call = GATEWAY.parseTransaction({ data });
  if (call?.name === "deliver") {
    const { header, signatures } = decodeDelivery(call.args[0]);
    return { content: { header, target }, signatures: split(signatures) };
  }
  if (call?.name === "rotate") {
    const [{ epoch, validUntil, signers }, , signatures] = call.args;
    const rotation = { epoch, validUntil, signers: [...signers] };
    return { content: { rotation, target }, signatures: split(signatures) };
  }
  const [{ number }, epoch, , signatures] = ROLLUP.decodeFunctionData("certify", data);
  const certificate = { batchHash: keccak256(dataSlice(data, 4, 4 + BATCH_BYTES)), number, epoch };
  return { content: { certificate, target: { chainId, rollup } }, signatures: split(signatures) };
}

const split = (signatures: string): string[] => (signatures.slice(2).match(/.{128}/g) ?? []).map((hex) => `0x${hex}`);

const evidenceLine = z.union([
  z.object({ attestations: z.array(signedHeaderSchema) }),
  z.object({ rotations: z.array(signedRotationSchema) }),
  z.object({ certificates: z.array(signedCertificateSchema) }),
]);

/**
 * Parses the output of {@link formatEvidence}, or a response from `/attestations`, `/rotations` or
 * `/rollup/certificates`. The signers that it names are ignored, because they can be recovered.
 * @throws If the line has none of these formats.
 */
export function parseEvidence(line: string, { chainId, rollup }: RollupTarget): SignedContent[] {
  const json = evidenceLine.parse(JSON.parse(line));
  const signed = (content: Content, signature: string): SignedContent => ({ content, signatures: [signature] });
  if ("attestations" in json) {
    return json.attestations.map(({ header, target, signature }) => signed({ header, target }, signature));
  }
  if ("rotations" in json) {
    return json.rotations.map(({ rotation, target, signature }) => signed({ rotation, target }, signature));
  }
  return json.certificates.map(({ batchHash, number, epoch, signature }) =>
    signed({ certificate: { batchHash, number, epoch }, target: { chainId, rollup } }, signature),
  );
}

/** Formats the statements of one offense, which are all of one kind, as a line for `validator:slash --file`. */
export function formatEvidence(statements: readonly Statement[]): string {
  const lists = {
    attestations: statements.filter((each) => "header" in each),
    rotations: statements.filter((each) => "rotation" in each),
    certificates: statements.flatMap((each) =>
      "certificate" in each ? [{ ...each.certificate, signer: each.signer, signature: each.signature }] : [],
    ),
  };
  return JSON.stringify(toJson(Object.fromEntries(Object.entries(lists).filter(([, list]) => list.length > 0))));
}
