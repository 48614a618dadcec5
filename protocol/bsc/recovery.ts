import { hexlify } from "ethers";
import type { RpcHeader } from "../proofs/blockHeader";
import type { ParseBlsKeys } from "./blsKeys";
import { parseExtraData } from "./extraData";
import { BscFinality } from "./finality";
import { FinalityError } from "./finalityError";
import type { Schedule } from "./forks";

/** The BLS public keys that a light client has verified, in lowercase hex. */
export interface VerifiedKeys {
  /** The keys of the newest verified validator set, with one entry for each validator. */
  readonly trusted: readonly string[];
  /** Keys from any verified validator set. BSC checked their proofs of possession when they were registered. */
  readonly known: ReadonlySet<string>;
}

/** Unverified headers which show that a later validator set is finalizing blocks. */
export interface LaterVotes {
  /** The epoch header that announces the set. */
  readonly epoch: RpcHeader;
  /** A header with votes of that set. */
  readonly carrier: RpcHeader;
  /** The header that those votes finalize. */
  readonly final: RpcHeader;
}

/** Returns the BLS keys that a header announces, in the order of the vote bitmap. Only epoch headers have any. */
export const announcedKeys = (header: RpcHeader): readonly string[] =>
  parseExtraData(header).announcement?.validators.map(({ blsKey }) => hexlify(blsKey)) ?? [];

/**
 * Verifies the votes of a validator set whose announcement the previous set never finalized, as happens when voting
 * pauses across an epoch change. The votes must be valid for the later set, and the voters must include more than two
 * thirds of the trusted keys.
 *
 * Every voter's key must also be known. Headers contain no proofs of possession, so an unknown key could be a rogue
 * key that cancels the trusted keys in the aggregate, and lets an attacker sign for all of them.
 *
 * This proves only that `final` is final. The caller must link `epoch` to it by parent hashes before it uses the result.
 * @returns A light client that starts from `epoch`.
 * @throws FinalityError with the code `UNTRUSTED_SET` if the voters do not meet these conditions, or with another code
 * if the votes are invalid.
 */
export function verifyLaterSet(
  { epoch, carrier, final }: LaterVotes,
  { trusted, known }: VerifiedKeys,
  parseKeys: ParseBlsKeys,
  schedule: Schedule,
): BscFinality {
  const finality = new BscFinality(epoch, String(epoch.hash), parseKeys, schedule);
  finality.prove(final, carrier);
  const { validators = [] } = parseExtraData(epoch).announcement ?? {};
  const { bits = 0n } = parseExtraData(carrier).votes ?? {};
  // An unusable key is not part of the aggregate even if its bit is set, and a key that is listed twice counts once.
  const { usable } = parseKeys(validators.map(({ blsKey }) => blsKey));
  const voters = [...new Set(announcedKeys(epoch).filter((_, at) => usable[at] && ((bits >> BigInt(at)) & 1n) === 1n))];
  const overlap = voters.filter((key) => trusted.includes(key)).length;
  if (3 * overlap <= 2 * trusted.length) {
    throw new FinalityError(
      "UNTRUSTED_SET",
      `the votes include only ${overlap} of the ${trusted.length} trusted keys, but more than two thirds are required`,
    );
  }
  const unknown = voters.find((key) => !known.has(key));
  if (unknown !== undefined) {
    throw new FinalityError("UNTRUSTED_SET", `the votes include the key ${unknown}, which was in no verified set`);
  }
  return finality;
}
