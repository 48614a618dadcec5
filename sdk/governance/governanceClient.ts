import { id as hashOf, toBeHex, type Provider } from "ethers";
import { ACCESS_CHECKS, type AccessChecksAbi } from "../../protocol/abi/accessChecks";
import { COS_STAKING, type COSStakingAbi } from "../../protocol/abi/cosStaking";
import { DELEGATION, type DelegationAbi } from "../../protocol/abi/delegation";
import { STAKE_GOVERNOR, type StakeGovernorAbi } from "../../protocol/abi/stakeGovernor";
import { TOKEN_TRANSFER_ERRORS } from "../../protocol/abi/tokenTransferErrors";
import { VALIDATOR_REGISTRY, type ValidatorRegistryAbi } from "../../protocol/abi/validatorRegistry";
import { VESTING, type VestingAbi } from "../../protocol/abi/vesting";
import { GOVERNANCE_ERRORS } from "../../protocol/apps/governance/errors";
import {
  PROPOSAL_STATES,
  SUPPORTS,
  callArguments,
  contentOf,
  proposalIdOf,
  signedDescription,
  voteParams,
  type ProposalCall,
  type ProposalContent,
  type ProposalState,
  type Support,
} from "../../protocol/apps/governance/proposal";
import { ROLE_ERRORS } from "../../protocol/contractErrors/roles";
import { TOKEN_ERRORS } from "../../protocol/contractErrors/tokens";
import { BoundContract, type ChainReader, type ContractAddresses } from "../chain/boundContract";
import { searchLogs } from "../chain/logs/searchLogs";
import type { KnownErrors, PreparedCall } from "../chain/preparedCall";
import type { GovernorRules, Grant, Proposal, ProposalStatus, VotingPower } from "./governanceTypes";
import { withContracts, type ReceiverFacts } from "../receivers/receiverRule";
import { requireReceiver } from "../receivers/requireReceiver";

/** The bitmap of expected states in a `GovernorUnexpectedProposalState` error, with only the `active` state set. */
const ACTIVE_BITMAP = toBeHex(1 << PROPOSAL_STATES.indexOf("active"), 32);

const ERRORS: KnownErrors = {
  abis: [STAKE_GOVERNOR, ACCESS_CHECKS, TOKEN_TRANSFER_ERRORS, VESTING],
  catalogue: { ...GOVERNANCE_ERRORS, ...ROLE_ERRORS, ...TOKEN_ERRORS },
};

/**
 * Creates proposals, votes on them and executes them. Voting power comes from staked COS and from COS that is delegated
 * to validators. A proposal is `pending` during the voting delay and `active` during the vote. If it has `succeeded`,
 * anyone can queue it, and then execute it after the execution delay.
 *
 * Reads throw `CHAIN_REVERTED` if the contract rejects them, for example with `GovernorNonexistentProposal`, and pass
 * on the provider's other errors.
 *
 * @example
 * ```ts
 * const governance = new GovernanceClient(provider, deployment);
 * await sendCall(signer, await governance.prepareVote(signer.address, proposalId, "for"));
 * ```
 */
export class GovernanceClient {
  /** The address of the governor, which also holds the budget for grants. */
  readonly address: string;
  private readonly governor: BoundContract<StakeGovernorAbi>;
  private readonly manager: BoundContract<AccessChecksAbi>;
  private readonly staking: BoundContract<COSStakingAbi>;
  private readonly delegation: BoundContract<DelegationAbi>;
  private readonly registry: BoundContract<ValidatorRegistryAbi>;
  private readonly cos: string;
  private readonly receivers: ReceiverFacts;

  /**
   * @param reader An ethers provider or signer for the home chain.
   * @param deployment The home chain's deployment.
   * @throws `NOT_DEPLOYED` if the deployment has no `StakeGovernor`. Governance is an optional application.
   */
  constructor(
    private readonly reader: ChainReader,
    deployment: ContractAddresses,
  ) {
    const addressOf = (name: string): string => deployment.contract(name).address;
    this.address = addressOf("StakeGovernor");
    this.governor = new BoundContract(this.address, STAKE_GOVERNOR, reader, ERRORS);
    this.manager = new BoundContract(addressOf("AccessManager"), ACCESS_CHECKS, reader, ERRORS);
    this.staking = new BoundContract(addressOf("COSStaking"), COS_STAKING, reader, ERRORS);
    this.delegation = new BoundContract(addressOf("Delegation"), DELEGATION, reader, ERRORS);
    this.registry = new BoundContract(addressOf("ValidatorRegistry"), VALIDATOR_REGISTRY, reader, ERRORS);
    this.cos = addressOf("COSToken");
    const own = { COSStaking: this.staking.address, Delegation: this.delegation.address, token: this.cos };
    this.receivers = { contracts: withContracts(own, deployment.known), payment: "token" };
  }

  /** Returns the governor's voting rules, which never change. */
  async rules(): Promise<GovernorRules> {
    const { threshold, quorum, votingDelaySeconds, votingPeriodSeconds, extensionSeconds, delaySeconds } =
      await this.governor.constant("rules", []);
    return { threshold, quorum, votingDelaySeconds, votingPeriodSeconds, extensionSeconds, delaySeconds };
  }

  /**
   * Returns the proposals that were created in a range of blocks, oldest first. Their calls and descriptions are stored
   * only in logs. It adapts to the limits of your RPC endpoint, so a long range can take many requests. Check a
   * proposal's `calls` before you vote, because its proposer can write anything in the description.
   *
   * @param fromBlock The first block to search, such as `deployment.contract("StakeGovernor").block`.
   */
  async proposals(
    provider: Pick<Provider, "getLogs" | "getBlockNumber">,
    fromBlock: number,
    toBlock: number | "latest" = "latest",
  ): Promise<readonly (Proposal & { readonly block: number })[]> {
    const topics = [STAKE_GOVERNOR.getEvent("ProposalCreated").topicHash];
    const newest = toBlock === "latest" ? await provider.getBlockNumber() : toBlock;
    const logs = await searchLogs(provider, { address: this.address, topics, fromBlock, toBlock: newest });
    return logs.map(({ data, blockNumber }) => ({
      id: BigInt(data.slice(0, 66)),
      block: blockNumber,
      ...contentOf(data),
    }));
  }

  /** Returns a proposal's current state. */
  async state(id: bigint): Promise<ProposalState> {
    return PROPOSAL_STATES[Number(await this.governor.read("state", [id]))] as ProposalState;
  }

  /** Reads a proposal's state, tally and dates. */
  async status(id: bigint): Promise<ProposalStatus> {
    const [state, proposer, [against, inFavor, abstain], snapshot, deadline, eta] = await Promise.all([
      this.state(id),
      this.governor.read("proposalProposer", [id]),
      this.governor.read("proposalVotes", [id]),
      this.governor.read("proposalSnapshot", [id]),
      this.governor.read("proposalDeadline", [id]),
      this.governor.read("proposalEta", [id]),
    ]);
    return { state, proposer, votes: { against, for: inFavor, abstain }, snapshot, deadline, eta };
  }

  /** Returns the ID of an account's pending, active, succeeded or queued proposal. An account can have only one. */
  async liveProposalOf(proposer: string): Promise<bigint | undefined> {
    return (await this.governor.read("liveProposalOf", [proposer])) || undefined;
  }

  /** Returns true if the proposal is live and the account can cancel it now. `prepareStep` lists who can. */
  canCancel(id: bigint, account: string): Promise<boolean> {
    return this.governor.read("canCancel", [id, account]);
  }

  /**
   * Reads an account's voting power at a proposal's snapshot. Without a proposal, or before its snapshot, this returns
   * the current voting power. A validator that was slashed or has left permanently has none.
   */
  async votingPower(account: string, proposalId?: bigint): Promise<VotingPower> {
    const [now, snapshot, operators, isRemoved] = await Promise.all([
      this.governor.read("clock", []),
      proposalId === undefined ? undefined : this.governor.read("proposalSnapshot", [proposalId]),
      this.registry.read("operators", []),
      this.governor.read("isRemovedValidator", [account]),
    ]);
    const hasStarted = snapshot !== undefined && snapshot < now;
    const time = hasStarted ? snapshot : now - 1n;
    const ballotOf = async (voter: string) => {
      if (proposalId === undefined || !hasStarted) return { choice: undefined, overridden: 0n };
      const [voted, support, overridden] = await this.governor.read("ballotOf", [proposalId, voter]);
      return { choice: voted ? SUPPORTS[Number(support)] : undefined, overridden };
    };
    const bondWith = async (validator: string) => {
      const amount = await this.delegation.read("pastDelegationOf", [validator, account, time]);
      return amount === 0n ? [] : [{ validator, amount, choice: (await ballotOf(validator)).choice }];
    };
    const others = [...operators].filter((validator) => validator.toLowerCase() !== account.toLowerCase());
    const [stake, wholePool, { choice, overridden }, found] = await Promise.all([
      this.staking.read("getPastVotes", [account, time]),
      this.delegation.read("pastBondOf", [account, time]),
      ballotOf(account),
      Promise.all(others.map(bondWith)),
    ]);
    if (isRemoved) return { stake: 0n, pool: 0n, bonds: [], choice, total: 0n, isRemoved };
    const pool = wholePool - overridden;
    const bonds = found.flat();
    const total = bonds.reduce((sum, { amount }) => sum + amount, stake + pool);
    return { stake, pool, bonds, choice, total, isRemoved };
  }

  /** Returns the account that votes with `account`'s staked COS, or the zero address if it has never staked or chosen one. */
  votingDelegateOf(account: string): Promise<string> {
    return this.staking.read("delegates", [account]);
  }

  /** Returns true if a proposal can make this call. It cannot until the multisig has handed over the call's role. */
  async canCall({ to, data }: Pick<ProposalCall, "to" | "data">): Promise<boolean> {
    if (to.toLowerCase() === this.address.toLowerCase()) return true;
    const [immediate, delay] = await this.manager.read("canCall", [this.address, to, data.slice(0, 10)]);
    return immediate || delay > 0n;
  }

  /**
   * Encodes a grant from the governor's budget, as a call to pass to `prepareProposal`.
   *
   * @throws `NOT_A_RECEIVER` if the receiver would lose the grant.
   */
  grantCall({ receiver, amount, vestingSeconds, purpose }: Grant): ProposalCall {
    requireReceiver(receiver, this.receivers);
    const { to, data } = this.governor.prepare("grant", [receiver, amount, vestingSeconds, purpose]);
    return { to, data, value: "0" };
  }

  /**
   * Returns the part of a grant that has vested and was not released yet, in wei of COS.
   *
   * @param wallet The grant's vesting wallet, from the governor's `GrantPaid` event.
   */
  releasableGrant(wallet: string): Promise<bigint> {
    return this.vesting(wallet).read("releasable(address)", [this.cos]);
  }

  /**
   * Prepares a call that creates a proposal. The proposer's `stake` and `pool` together must reach the threshold,
   * both now and just before the latest multiple of the voting delay in Unix time. It must have no other live proposal.
   *
   * @param proposer The account that will send the call. It is added to the description, so nobody else can send it.
   * @param calls What the governor does if the proposal passes. A proposal cannot be queued if it has a call twice.
   * @param text The description. Its first line is the title.
   * @returns The call, and the `proposal` that it creates.
   * @throws `CHAIN_REVERTED` with `GovernorInvalidProposalLength` if there are no calls.
   */
  prepareProposal(
    proposer: string,
    calls: readonly ProposalCall[],
    text: string,
  ): PreparedCall & { readonly proposal: Proposal } {
    if (calls.length === 0) throw this.governor.revert("GovernorInvalidProposalLength", [0, 0, 0]);
    const description = signedDescription(text, proposer);
    const descriptionHash = hashOf(description);
    const proposal = { id: BigInt(proposalIdOf(calls, descriptionHash)), calls, description, descriptionHash };
    return { ...this.governor.prepare("propose", [...callArguments(calls), description]), proposal };
  }

  /**
   * Prepares a vote with all of the voter's voting power. The COS that the voter has delegated to validators then counts
   * for the voter's choice instead of theirs. A vote cannot be changed.
   *
   * @param voter The account that will send the call.
   * @param reason An optional explanation, which is permanently public.
   * @returns The call, and the vote's `weight` in wei of COS.
   * @throws `CHAIN_REVERTED` with `GovernorUnexpectedProposalState` if the proposal is not active, with
   *   `ValidatorRemoved` if the voter is a validator that was slashed or has left, or with `NoVotes` if the voter had
   *   no voting power at the snapshot.
   */
  async prepareVote(
    voter: string,
    id: bigint,
    choice: Support,
    reason = "",
  ): Promise<PreparedCall & { readonly weight: bigint }> {
    const state = await this.governor.read("state", [id]);
    if (PROPOSAL_STATES[Number(state)] !== "active") {
      throw this.governor.revert("GovernorUnexpectedProposalState", [id, state, ACTIVE_BITMAP]);
    }
    const { total, bonds, isRemoved } = await this.votingPower(voter, id);
    if (total === 0n) throw this.governor.revert(isRemoved ? "ValidatorRemoved" : "NoVotes", [voter]);
    const args = [id, SUPPORTS.indexOf(choice), reason, voteParams(bonds.map(({ validator }) => validator))] as const;
    return { ...this.governor.prepare("castVoteWithReasonAndParams", args), weight: total };
  }

  /**
   * Prepares a call that queues, executes or cancels a proposal.
   *
   * - `queue`: anyone can send it once the proposal has `succeeded`.
   * - `execute`: anyone can send it once the proposal is `queued` and its `eta` has passed.
   * - `cancel`: the proposer can send it while the proposal is `pending`, and a guardian or the security council until
   *   it is executed. So can anyone else while the proposer is below the threshold.
   */
  prepareStep(
    step: "queue" | "execute" | "cancel",
    { calls, descriptionHash }: Pick<ProposalContent, "calls" | "descriptionHash">,
  ): PreparedCall {
    return this.governor.prepare(step, [...callArguments(calls), descriptionHash]);
  }

  /** Prepares a call that lets another account vote with the sender's staked COS, in votes that start later. */
  prepareDelegateVotes(delegate: string): PreparedCall {
    return this.staking.prepare("delegate", [delegate]);
  }

  /** Prepares a call that pays the vested part of a grant from its vesting wallet to its receiver. Anyone can send it. */
  prepareReleaseGrant(wallet: string): PreparedCall {
    return this.vesting(wallet).prepare("release(address)", [this.cos]);
  }

  private vesting(wallet: string): BoundContract<VestingAbi> {
    return new BoundContract(wallet, VESTING, this.reader, ERRORS);
  }
}
