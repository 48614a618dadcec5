import { decodeRlp, encodeRlp, getBytes, hexlify, keccak256 } from "ethers";
import type { RpcHeader } from "../proofs/blockHeader";
import { FinalityError } from "./finalityError";

export interface Checkpoint {
  readonly number: number;
  readonly hash: string;
}

export interface Validator {
  readonly address: string;
  /** The validator's 48-byte BLS public key. It is all zeros or the point at infinity if the validator has none. */
  readonly blsKey: Uint8Array;
}

/** The validator set that a BSC epoch header announces. */
export interface Announcement {
  /** The validators, sorted by address. Bit k of a vote's bitmap belongs to validator k. */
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
  /** The digest that the validators signed. */
  readonly digest: string;
}

const VANITY_BYTES = 32;
const SEAL_BYTES = 65;
const ADDRESS_BYTES = 20;
const KEY_BYTES = 48;
/** The lowest first byte of an RLP list. The number of validators is below it, because the vote bitmap has 64 bits. */
const RLP_LIST = 0xc0;

/**
 * Parses the `extraData` of a BSC block header, which contains in order:
 * - 32 vanity bytes that the block producer chooses.
 * - In an epoch header only, the number of validators, each one's address and BLS key, and the turn length.
 * - The validators' votes, encoded as RLP.
 * - The block producer's signature.
 *
 * The first byte after the vanity shows whether the header is an epoch header, so parsing needs no epoch length.
 * @throws FinalityError with the code `MALFORMED` if the data is not in this format.
 */
export function parseExtraData(header: RpcHeader): {
  readonly announcement: Announcement | undefined;
  readonly votes: Votes | undefined;
} {
  try {
    const extra = getBytes(String(header.extraData));
    if (extra.length < VANITY_BYTES + SEAL_BYTES) throw new RangeError("the extra data is too short");
    const content = extra.subarray(VANITY_BYTES, extra.length - SEAL_BYTES);
    if ((content[0] ?? RLP_LIST) >= RLP_LIST) return { announcement: undefined, votes: parseVotes(content) };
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
