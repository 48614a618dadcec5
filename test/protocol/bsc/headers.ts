import {
  concat,
  dataLength,
  dataSlice,
  decodeRlp,
  encodeRlp,
  getBytes,
  hexlify,
  keccak256,
  toBeArray,
  toBeHex,
} from "ethers";
import { aggregateSignature, type TestValidator } from "../../../devnet/bsc/testValidators";
import { FinalityError } from "../../../protocol/bsc/finalityError";
import { headerHash, type RpcHeader } from "../../../protocol/proofs/blockHeader";
import recorded from "../../vectors/bsc-headers.json";

export const headers: readonly RpcHeader[] = recorded.headers;

export function at(number: number): RpcHeader {
  const found = headers.find((header) => Number(header.number) === number);
  if (found === undefined) throw new Error(`header ${number} is not recorded`);
  return found;
}

/** Error code of a rejected header, or "accepted". */
export function outcome(action: () => unknown): string {
  try {
    action();
    return "accepted";
  } catch (error) {
    if (error instanceof FinalityError) return error.code;
    throw error;
  }
}

/** RLP items of a header's votes: bits, signature, and source and target with number and hash. */
export interface RawVotes {
  bits: string;
  signature: string;
  data: string[];
}

const SEAL_BYTES = 65;
const votesRlp = (extra: string): string => dataSlice(extra, 32, dataLength(extra) - SEAL_BYTES);

export function votesOf(header: RpcHeader): RawVotes {
  const [bits, signature, data] = decodeRlp(votesRlp(String(header.extraData))) as [string, string, string[]];
  return { bits, signature, data: [...data] };
}

function withVotes(header: RpcHeader, { bits, signature, data }: RawVotes): RpcHeader {
  const extra = String(header.extraData);
  const rlp = encodeRlp([bits, signature, data, "0x"]);
  return {
    ...header,
    extraData: concat([dataSlice(extra, 0, 32), rlp, dataSlice(extra, dataLength(extra) - SEAL_BYTES)]),
  };
}

/** The same header with changed votes. */
export function tampered(header: RpcHeader, change: (votes: RawVotes) => void): RpcHeader {
  const votes = votesOf(header);
  change(votes);
  return withVotes(header, votes);
}

export function epochHeader(
  number: number,
  validators: readonly Omit<TestValidator, "secret">[],
  turnLength = 1,
): RpcHeader {
  const members = validators.flatMap(({ address, blsKey }) => [address, hexlify(blsKey)]);
  const announcement = [toBeHex(validators.length, 1), ...members, toBeHex(turnLength, 1)];
  const extraData = concat([new Uint8Array(32), ...announcement, new Uint8Array(SEAL_BYTES)]);
  return { ...at(3000), number: toBeHex(number), extraData };
}

/** A header with votes from `source` to the block `distance` blocks later. */
export function carrierFor(
  source: RpcHeader,
  voters: readonly TestValidator[],
  bits = (1n << BigInt(voters.length)) - 1n,
  distance = 1,
): RpcHeader {
  const number = Number(source.number);
  const data = [toBeHex(number), headerHash(source), toBeHex(number + distance), String(at(4046).hash)];
  const signature = hexlify(aggregateSignature(voters, getBytes(keccak256(encodeRlp(data)))));
  return withVotes(
    { ...at(4047), number: toBeHex(number + 2 * distance) },
    { bits: hexlify(toBeArray(bits)), signature, data },
  );
}
