import { id as hashOf, keccak256 } from "ethers";
import type { Returned } from "../../../../protocol/contractAbi";
import { ACCESS_CHECKS } from "../../../../protocol/abi/accessChecks";
import { COS_STAKING } from "../../../../protocol/abi/cosStaking";
import { COS_TOKEN } from "../../../../protocol/abi/cosToken";
import { DELEGATION } from "../../../../protocol/abi/delegation";
import { STAKE_GOVERNOR, type StakeGovernorAbi } from "../../../../protocol/abi/stakeGovernor";
import { VALIDATOR_REGISTRY } from "../../../../protocol/abi/validatorRegistry";
import type { IndexedProposal, WholeProposal } from "../../../../protocol/apps/governance/governanceApi";
import {
  PROPOSAL_STATES,
  SUPPORTS,
  callArguments,
  proposalIdOf,
  signedDescription,
  voteParams,
  type ProposalCall,
  type ProposalContent,
  type ProposalState,
  type Support,
} from "../../../../protocol/apps/governance/proposal";
import { ask } from "../../../../sdk/site/server";
import { timeOf } from "../../chain/chain";
import { UserFacingError } from "../../ui/userFacingError";
import { gather } from "../../chain/position";
import type { Site } from "../../chain/site";
import { transact, type Action, type ConnectedAccount } from "../../chain/transact";
import { t } from "../../ui/language";
import { amountText, isSameAddress } from "../../ui/text";
import { callText } from "./actions";

const GUARDIAN_ROLE = 2;

/** `GovernorRules` of the contract. */
export type Rules = Returned<StakeGovernorAbi, "rules">;
type Key = Pick<IndexedProposal, "id">;

const governorOf = (site: Site) => site.contract("StakeGovernor", STAKE_GOVERNOR, ACCESS_CHECKS, COS_TOKEN);
export const rulesOf = (site: Site): Promise<Rules> => site.constant(governorOf(site), "rules");
export const pathOf = ({ id }: Key): string => `/govern/${id}`;

export const stateOf = async (site: Site, { id }: Key): Promise<ProposalState> =>
  PROPOSAL_STATES[Number(await governorOf(site).read("state", [BigInt(id)]))] as ProposalState;

/** A proposal as the chain has it. Times are Unix seconds. */
export interface Proposal extends Key, Readonly<Record<"snapshot" | "deadline" | "eta" | "now", bigint>> {
  readonly proposer: string;
  readonly state: ProposalState;
  /** Wei of COS, by `SUPPORTS`. */
  readonly votes: readonly bigint[];
  readonly rules: Rules;
  /** Undefined unless its hash is the id. A description that is not the proposer's very text is empty. */
  readonly content: ProposalContent | undefined;
}

/** Reads a proposal. Only its content is the index's, so that a wrong index can hide a call but not forge one. */
export async function readProposal(site: Site, key: Key): Promise<Proposal> {
  const [governor, id] = [governorOf(site), BigInt(key.id)];
  const given = await ask<WholeProposal>(site.server, `/api/proposals/${key.id}`);
  const [state, proposer, votes, snapshot, deadline, eta, rules, now] = await Promise.all([
    stateOf(site, key),
    governor.read("proposalProposer", [id]),
    governor.read("proposalVotes", [id]),
    governor.read("proposalSnapshot", [id]),
    governor.read("proposalDeadline", [id]),
    governor.read("proposalEta", [id]),
    rulesOf(site),
    timeOf(site.home),
  ]);
  const { calls, descriptionHash } = given;
  const description =
    keccak256(new TextEncoder().encode(given.description)) === descriptionHash ? given.description : "";
  const content = proposalIdOf(calls, descriptionHash) === key.id ? { calls, description, descriptionHash } : undefined;
  return { ...key, state, proposer, votes: [...votes], snapshot, deadline, eta, rules, now, content };
}

/** An account's votes at one time, in wei of COS. */
export interface Weight {
  readonly total: bigint;
  /** Its own pledges and those of others that are delegated to it. */
  readonly pledges: bigint;
  /** As a validator, without the delegators who have voted. */
  readonly pool: bigint;
  readonly bonds: readonly {
    readonly validator: string;
    readonly amount: bigint;
    readonly choice: Support | undefined;
  }[];
  /** Its own vote. */
  readonly choice: Support | undefined;
}

/** Reads an account's weight in a proposal's vote; before its snapshot, and without one, the present weight. */
export async function weightOf(site: Site, account: string, proposal?: Proposal): Promise<Weight> {
  const isFixed = proposal !== undefined && proposal.snapshot < proposal.now;
  const moment = isFixed ? proposal.snapshot : (proposal?.now ?? (await timeOf(site.home))) - 1n;
  const ballotOf = async (voter: string) => {
    if (!isFixed) return { choice: undefined, overridden: 0n };
    const governor = governorOf(site);
    const [voted, support, overridden] = await governor.read("ballotOf", [BigInt(proposal.id), voter]);
    return { choice: voted ? SUPPORTS[Number(support)] : undefined, overridden };
  };
  const delegation = site.contract("Delegation", DELEGATION);
  const [pledges, whole, { choice, overridden }, operators] = await Promise.all([
    site.contract("COSStaking", COS_STAKING).read("getPastVotes", [account, moment]),
    delegation.read("pastBondOf", [account, moment]),
    ballotOf(account),
    site.contract("ValidatorRegistry", VALIDATOR_REGISTRY).read("operators"),
  ]);
  const bonds = await gather([...operators], async (validator) => {
    const amount = isSameAddress(validator, account)
      ? 0n
      : await delegation.read("pastDelegationOf", [validator, account, moment]);
    return amount === 0n ? [] : [{ validator, amount, choice: (await ballotOf(validator)).choice }];
  });
  const pool = whole - overridden;
  return { pledges, pool, bonds, choice, total: bonds.reduce((sum, { amount }) => sum + amount, pledges + pool) };
}

export const UNREADABLE = t(
  "This action could not be decoded. Whatever the description says, vote for it only if you have verified it yourself.",
);

/** The terms of a review, which has the calls and never the description. */
function effectOf(site: Site, calls: readonly ProposalCall[] | undefined): Action["terms"] {
  const texts = calls?.map((call) => callText(site, call)) ?? [undefined];
  return { effect: texts.filter(Boolean).join(" · "), ...(texts.includes(undefined) && { warning: UNREADABLE }) };
}

export const CHOICE_NAMES: Readonly<Record<Support, string>> = {
  for: t("For"),
  against: t("Against"),
  abstain: t("Abstain"),
};

/** Votes with all of the holder's weight. Throws UserFacingError if that is none. */
export async function vote(user: ConnectedAccount, proposal: Proposal, choice: Support, reason: string): Promise<void> {
  const { site, address } = user;
  const { total, bonds } = await weightOf(site, address, proposal);
  if (total === 0n) throw new UserFacingError("NoVotes", t("You had no staked or delegated COS when voting started."));
  const args = [
    BigInt(proposal.id),
    SUPPORTS.indexOf(choice),
    reason.trim(),
    voteParams(bonds.map(({ validator }) => validator)),
  ] as const;
  await transact(user, {
    label: t("Vote “{choice}” with {amount}", { choice: CHOICE_NAMES[choice], amount: amountText(total, site.cos) }),
    call: governorOf(site).call("castVoteWithReasonAndParams", args),
    terms: { ...effectOf(site, proposal.content?.calls), when: t("A vote cannot be changed.") },
  });
}

/** Returns the steps that an account can take beside voting: anybody's next one, and cancelling. */
export async function stepsOf(site: Site, proposal: Proposal, account?: string): Promise<readonly Action[]> {
  const { content, state, eta, now, proposer } = proposal;
  if (content === undefined || !["pending", "active", "succeeded", "queued"].includes(state)) return [];
  const manager = site.contract("AccessManager", ACCESS_CHECKS);
  const isGuardian = account !== undefined && (await manager.read("hasRole", [GUARDIAN_ROLE, account]))[0];
  const possible = [
    [state === "succeeded", "queue", t("Queue")],
    [state === "queued" && eta <= now, "execute", t("Execute")],
    [isGuardian || (state === "pending" && isSameAddress(account, proposer)), "cancel", t("Cancel proposal")],
  ] as const;
  const args = [...callArguments(content.calls), content.descriptionHash] as const;
  return possible.flatMap(([isPossible, method, label]) =>
    isPossible
      ? [{ label, call: governorOf(site).call(method, args), terms: { ...effectOf(site, content.calls) } }]
      : [],
  );
}

/** Returns true if a proposal can make this call. It cannot while the multisig holds the role for the call. */
export async function isGoverned(site: Site, { to, data }: Pick<ProposalCall, "to" | "data">): Promise<boolean> {
  const governor = site.addressOf("StakeGovernor");
  if (isSameAddress(to, governor)) return true;
  const manager = site.contract("AccessManager", ACCESS_CHECKS);
  const [immediate, delay] = await manager.read("canCall", [governor, to, data.slice(0, 10)]);
  return immediate || delay > 0n;
}

/** Makes a proposal, and returns its key. Throws UserFacingError. */
export async function propose(user: ConnectedAccount, calls: readonly ProposalCall[], text: string): Promise<Key> {
  const { site, address } = user;
  const [{ threshold }, { pledges, pool }] = await Promise.all([rulesOf(site), weightOf(site, address)]);
  if (pledges + pool < threshold) {
    const [needed, held] = [threshold, pledges + pool].map((amount) => amountText(amount, site.cos));
    throw new UserFacingError(
      "TOO_FEW_VOTES",
      t("To create a proposal, you need {needed} staked or in your validator pool. You have {held}.", { needed, held }),
    );
  }
  const description = signedDescription(text, address);
  const call = governorOf(site).call("propose", [...callArguments(calls), description]);
  await transact(user, { label: t("Propose"), call, terms: { ...effectOf(site, calls) } });
  return { id: proposalIdOf(calls, hashOf(description)) };
}
