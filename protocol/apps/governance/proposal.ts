import { AbiCoder, Utf8ErrorFuncs, keccak256, toUtf8String } from "ethers";

/** The names of the `IGovernor.ProposalState` values, indexed by their number. */
export const PROPOSAL_STATES = [
  "pending",
  "active",
  "cancelled",
  "defeated",
  "succeeded",
  "queued",
  "expired",
  "executed",
] as const;
/** The stage of a proposal. One that passes is `pending`, `active`, `succeeded`, `queued` and then `executed`. */
export type ProposalState = (typeof PROPOSAL_STATES)[number];

/** The names of a vote's `support` values, indexed by their number. */
export const SUPPORTS = ["against", "for", "abstain"] as const;
/** The choice of a vote. */
export type Support = (typeof SUPPORTS)[number];

/** The number of seconds for which a successful proposal can be queued. The same limit then applies to executing it. */
export const EXPIRY_SECONDS = 7 * 86_400;

/** A call that the governor makes when it executes a proposal. */
export interface ProposalCall {
  /** The address of the contract to call. */
  readonly to: string;
  /** The native value to send, in wei, as a decimal string. */
  readonly value: string;
  /** The calldata, as a hex string. */
  readonly data: string;
}

/** Returns the first three arguments of `propose`, `queue`, `execute` and `cancel`. */
export const callArguments = (calls: readonly ProposalCall[]): [string[], bigint[], string[]] => [
  calls.map(({ to }) => to),
  calls.map(({ value }) => BigInt(value)),
  calls.map(({ data }) => data),
];

/** Computes a proposal's id, in decimal digits, as `hashProposal` does. */
export function proposalIdOf(calls: readonly ProposalCall[], descriptionHash: string): string {
  const types = ["address[]", "uint256[]", "bytes[]", "bytes32"];
  return `${BigInt(keccak256(AbiCoder.defaultAbiCoder().encode(types, [...callArguments(calls), descriptionHash])))}`;
}

/** What a proposal does, and how its proposer describes it. */
export interface ProposalContent {
  /** The calls that the governor makes, in order. */
  readonly calls: readonly ProposalCall[];
  /** The description. Invalid UTF-8 is replaced, and the text then no longer matches `descriptionHash`. */
  readonly description: string;
  /** The keccak256 hash of the original description, which is needed to queue, execute or cancel the proposal. */
  readonly descriptionHash: string;
}

const CREATED = ["uint256", "address", "address[]", "uint256[]", "bytes[]", "bytes[]", "uint256", "uint256", "bytes"];

/** Decodes a proposal's calls and description from the data of a `ProposalCreated` log. */
export function contentOf(data: string): ProposalContent {
  const [, , targets, values, , datas, , , text] = AbiCoder.defaultAbiCoder().decode(CREATED, data);
  const calls = Array.from(targets as string[], (to, at) => ({
    to: to.toLowerCase(),
    value: `${values[at]}`,
    data: `${datas[at]}`,
  }));
  return { calls, description: toUtf8String(text, Utf8ErrorFuncs.replace), descriptionHash: keccak256(text) };
}

/** Encodes the vote `params` that let a delegator vote with the COS that it has delegated to these validators. */
export function voteParams(validators: readonly string[]): string {
  const ascending = validators.map((address) => address.toLowerCase()).sort();
  return validators.length === 0 ? "0x" : AbiCoder.defaultAbiCoder().encode(["address[]"], [ascending]);
}

/** Returns a description that only `proposer` can propose, so that nobody can copy a pending proposal and cancel it. */
export const signedDescription = (text: string, proposer: string): string =>
  `${text.trim()}\n#proposer=${proposer.toLowerCase()}`;

/**
 * Removes the `#proposer=` suffix from a proposal's description, for display. The first line of the result is the
 * title.
 */
export const descriptionText = (description: string): string =>
  description.replace(/#proposer=0x\w{40}$/, "").trimEnd();
