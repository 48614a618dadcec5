import { AbiCoder, ParamType, keccak256 } from "ethers";
import { POLLS } from "../../abi/polls";

/* The parameters, limits and messages of secret polls. The cryptography is implemented in `ringSignature.ts`. */

export const POLL_LIMITS = {
  minMembers: 5,
  maxMembers: 128,
  minChoices: 2,
  maxChoices: 8,
  questionBytes: 400,
  choiceBytes: 100,
} as const;

/** Names of `IPolls.Stage`, by their numbers. */
export const STAGES = ["registration", "voting", "ended"] as const;
export type Stage = (typeof STAGES)[number];

/** Gas limit of a registration. */
export const REGISTRATION_GAS = 300_000n;

/** Returns the gas limit for a vote whose ring signature covers this many keys. */
export const voteGas = (keys: number): bigint => 220_000n + 37_000n * BigInt(keys);

export interface Point {
  readonly x: bigint;
  readonly y: bigint;
}

/** Identifies a poll by its chain, its `Polls` contract and its ID. */
export interface PollPlace {
  readonly chainId: number;
  readonly contract: string;
  readonly pollId: string;
}

/** The parameters of a poll. Mirrors `IPolls.Terms`. */
export interface PollTerms {
  readonly question: string;
  readonly choices: string[];
  readonly members: string[];
  readonly registrationPay: bigint;
  readonly votePay: bigint;
  readonly salt: string;
}

/** A member's public key for ring signatures, with a proof that the member knows its secret key. */
export interface ProvenKey {
  readonly key: Point;
  readonly challenge: bigint;
  readonly response: bigint;
}

/** A vote with its ring signature. Mirrors `IPolls.Ballot`. */
export interface Ballot {
  readonly choice: number;
  readonly payee: string;
  readonly tag: Point;
  readonly challenge: bigint;
  readonly responses: bigint[];
}

export function pollIdOf(creator: string, terms: PollTerms): string {
  const types = [ParamType.from("address"), ...POLLS.getFunction("create").inputs];
  return keccak256(AbiCoder.defaultAbiCoder().encode(types, [creator, terms]));
}

export const prepaymentOf = ({ members, registrationPay, votePay }: PollTerms): bigint =>
  BigInt(members.length) * (registrationPay + votePay);

/** Returns the members' addresses in the order that a poll requires: sorted, in lower case, and without duplicates. */
export const seated = (members: readonly string[]): string[] =>
  [...new Set(members.map((member) => member.toLowerCase()))].sort();

const domainOf = ({ chainId, contract }: PollPlace) => ({
  name: "COS polls",
  version: "1",
  chainId,
  verifyingContract: contract,
});

/** Returns the EIP-712 typed data that a member signs so that another account can register the member's ring key. */
export const consentData = (place: PollPlace, { x, y }: Point, payee: string) => ({
  domain: domainOf(place),
  types: {
    Registration: [
      { name: "poll", type: "bytes32" },
      { name: "x", type: "uint256" },
      { name: "y", type: "uint256" },
      { name: "payee", type: "address" },
    ],
  },
  message: { poll: place.pollId, x, y, payee },
});

/**
 * Returns the EIP-712 typed data that a wallet signs to derive its ring key. Never change it, because registered
 * members would derive a different key and could no longer vote.
 */
export const pollSecretData = (place: PollPlace) => ({
  domain: domainOf(place),
  types: {
    PollSecret: [
      { name: "poll", type: "bytes32" },
      { name: "warning", type: "string" },
    ],
  },
  message: {
    poll: place.pollId,
    warning: "This signature casts your vote, and shows it. Give it only to the site on which you vote.",
  },
});
