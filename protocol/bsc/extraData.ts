import { decodeRlp, encodeRlp, getBytes, hexlify, keccak256 } from "ethers";
import type { RpcHeader } from "../proofs/blockHeader";
import { FinalityError } from "./finalityError";

export interface Checkpoint {
  readonly number: number;
  readonly hash: string;
}

export interface Validator {
  readonly address: string;
  /** 48 bytes; zeros or the point at infinity where the validator has no BLS key. */
  readonly blsKey: Uint8Array;
}

/** The validator set that an epoch's header announces. */
export interface Announcement {
  /** Ascending by address; bit k of a vote belongs to validator k. */
  readonly validators: readonly Validator[];
  /** Consecutive blocks that each validator produces. */
  readonly turnLength: number;
}

/** Aggregated votes (BEP-126) for `target`, with `source` as the last justified block before it. */
export interface Votes {
  readonly bits: bigint;
  readonly signature: Uint8Array;
  readonly source: Checkpoint;
  readonly target: Checkpoint;
  /** Message that the validators signed. */
  readonly digest: string;
}

const VANITY_BYTES = 32;
const SEAL_BYTES = 65;
const ADDRESS_BYTES = 20;
const KEY_BYTES = 48;

/**
 * Reads a header's extra data: 32 bytes of the producer's choice, in an epoch's header the validators (count, address
 * and BLS key of each, turn length), the votes as RLP, and the producer's signature. Throws a {@link FinalityError}
 * MALFORMED.
 */
export function parseExtraData(
  header: RpcHeader,
  isEpoch: boolean,
): { readonly announcement: Announcement | undefined; readonly votes: Votes | undefined } {
  try {
    const extra = getBytes(String(header.extraData));
    if (extra.length < VANITY_BYTES + SEAL_BYTES) throw new RangeError("the extra data is too short");
    const content = extra.subarray(VANITY_BYTES, extra.length - SEAL_BYTES);
    if (!isEpoch) return { announcement: undefined, votes: parseVotes(content) };
    const { announcement, rest } = parseAnnouncement(content);
    return { announcement, votes: parseVotes(rest) };
  } catch (cause) {
    throw new FinalityError("MALFORMED", `the extra data of block ${Number(header.number)} is not in BSC's format`, {
      cause,
    });
  }
}

function parseAnnouncement(content: Uint8Array): { readonly announcement: Announcement; readonly rest: Uint8Array } {
  const [count = 0] = content;
  const end = 1 + count * (ADDRESS_BYTES + KEY_BYTES);
  const turnLength = content[end];
  if (count === 0 || turnLength === undefined) throw new RangeError("the validator set is empty or truncated");
  const validators = Array.from({ length: count }, (_, index) => {
    const at = 1 + index * (ADDRESS_BYTES + KEY_BYTES);
    const key = at + ADDRESS_BYTES;
    return { address: hexlify(content.subarray(at, key)), blsKey: content.slice(key, key + KEY_BYTES) };
  });
  validators.sort((a, b) => (a.address < b.address ? -1 : 1));
  return { announcement: { validators, turnLength }, rest: content.subarray(end + 1) };
}

function parseVotes(rlp: Uint8Array): Votes | undefined {
  if (rlp.length === 0) return undefined;
  const [bits, signature, data] = list(decodeRlp(rlp));
  const [sourceNumber, sourceHash, targetNumber, targetHash] = list(data).map(text);
  const checkpoint = (number = "", hash = ""): Checkpoint => ({ number: Number(integer(number)), hash });
  return {
    bits: integer(text(bits)),
    signature: getBytes(text(signature)),
    source: checkpoint(sourceNumber, sourceHash),
    target: checkpoint(targetNumber, targetHash),
    digest: keccak256(encodeRlp(list(data).map(text))),
  };
}

type Rlp = ReturnType<typeof decodeRlp>;

function list(value: Rlp | undefined): readonly Rlp[] {
  if (value === undefined || typeof value === "string") throw new TypeError("expected an RLP list");
  return value;
}

function text(value: Rlp | undefined): string {
  if (typeof value !== "string") throw new TypeError("expected an RLP string");
  return value;
}

const integer = (hex: string): bigint => (hex === "0x" ? 0n : BigInt(hex));
