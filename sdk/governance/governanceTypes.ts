import type { ProposalContent, ProposalState, Support } from "../../protocol/apps/governance/proposal";

/** The governor's voting rules. */
export interface GovernorRules {
  /** The voting power that a proposer needs, in wei of COS. */
  readonly threshold: bigint;
  /** The total of votes in favor and abstentions that a proposal needs, in wei of COS. */
  readonly quorum: bigint;
  /** The time from a proposal's creation to the start of its vote. */
  readonly votingDelaySeconds: bigint;
  /** The duration of a vote, without extensions. */
  readonly votingPeriodSeconds: bigint;
  /** The voting time that must remain after a vote changes the outcome. The deadline is extended if necessary. */
  readonly extensionSeconds: bigint;
  /** The time from queueing a proposal until it can be executed. */
  readonly delaySeconds: bigint;
}

/** A proposal's ID and content. The description is written by the proposer, so only the calls show what it does. */
export interface Proposal extends ProposalContent {
  /** The proposal's ID, which is a hash of its calls and its description. */
  readonly id: bigint;
}

/** The progress of a proposal. Times are in Unix seconds. */
export interface ProposalStatus {
  /** The stage that the proposal has reached. */
  readonly state: ProposalState;
  /** The account that created the proposal. */
  readonly proposer: string;
  /** The votes for each choice so far, in wei of COS. */
  readonly votes: Readonly<Record<Support, bigint>>;
  /** When voting power is measured. The vote starts right after it. */
  readonly snapshot: bigint;
  /** When the vote ends. */
  readonly deadline: bigint;
  /** When the proposal can be executed. It is 0 until the proposal is queued. */
  readonly eta: bigint;
}

/** An account's voting power and where it comes from. Amounts are in wei of COS. */
export interface VotingPower {
  /** The sum of `stake`, `pool` and `bonds`. */
  readonly total: bigint;
  /** The staked COS that the account votes with: its own, and that of stakers who chose it as their voting delegate. */
  readonly stake: bigint;
  /** If the account is a validator, the COS delegated to it, less that of delegators who have voted themselves. */
  readonly pool: bigint;
  /** The account's delegations to other validators. Each validator votes with the amount unless the account votes. */
  readonly bonds: readonly {
    readonly validator: string;
    readonly amount: bigint;
    /** The validator's vote, or undefined if it has not voted. */
    readonly choice: Support | undefined;
  }[];
  /** The account's own vote, or undefined if it has not voted. */
  readonly choice: Support | undefined;
  /** True if the account is a validator that was slashed or has left permanently. All amounts are then zero. */
  readonly isRemoved: boolean;
}

/** A payment from the governor's budget. */
export interface Grant {
  /** The account that receives the COS. */
  readonly receiver: string;
  /** The amount, in wei of COS. */
  readonly amount: bigint;
  /** The time over which the grant vests. With 0, it is paid immediately. */
  readonly vestingSeconds: bigint;
  /** What the grant is for. It is permanently public. */
  readonly purpose: string;
}
