import { ZeroAddress, keccak256 } from "ethers";
import type { IndexedProposal, WholeProposal } from "../../../../protocol/apps/governance/governanceApi";
import {
  SUPPORTS,
  proposalIdOf,
  type ProposalCall,
  type ProposalContent,
  type ProposalState,
  type Support,
} from "../../../../protocol/apps/governance/proposal";
import { GovernanceClient } from "../../../../sdk/governance/governanceClient";
import type { GovernorRules, ProposalStatus, VotingPower } from "../../../../sdk/governance/governanceTypes";
import { ask } from "../../../../sdk/site/server";
import { callOn, timeOf } from "../../chain/chain";
import { UserFacingError } from "../../ui/userFacingError";
import { Reverted, asReverted } from "../../chain/reverted";
import type { Site } from "../../chain/site";
import { transact, type Action, type ConnectedAccount } from "../../chain/transact";
import { t } from "../../ui/language";
import { amountText, exactText } from "../../ui/text";
import { callText } from "./actions";

type Key = Pick<IndexedProposal, "id">;

export const governanceOf = (site: Site): GovernanceClient => site.client(GovernanceClient);
export const rulesOf = (site: Site): Promise<GovernorRules> => governanceOf(site).rules();
export const pathOf = ({ id }: Key): string => `/govern/${id}`;

export const stateOf = (site: Site, { id }: Key): Promise<ProposalState> => governanceOf(site).state(BigInt(id));

/** Reads a proposal's vote totals, in the order of `SUPPORTS`. */
export async function votesOf(site: Site, { id }: Key): Promise<readonly bigint[]> {
  const { votes } = await governanceOf(site).status(BigInt(id));
  return SUPPORTS.map((choice) => votes[choice]);
}

/** A proposal's on-chain state. Times are Unix seconds. */
export interface Proposal extends Key, Omit<ProposalStatus, "votes"> {
  readonly now: bigint;
  /** Vote totals in wei of COS, in the order of `SUPPORTS`. */
  readonly votes: readonly bigint[];
  readonly rules: GovernorRules;
  /**
   * The proposal's calls and description, as reported by the indexer. Undefined unless they hash to the proposal ID.
   * The description is empty if it does not match the proposal's description hash.
   */
  readonly content: ProposalContent | undefined;
}

/**
 * Fetches a proposal. Its status comes from the chain. Only its content comes from the indexer, and that is checked
 * against the proposal ID, so a faulty indexer can withhold the calls but cannot forge them.
 */
export async function readProposal(site: Site, key: Key): Promise<Proposal> {
  const given = await ask<WholeProposal>(site.server, `/api/proposals/${key.id}`);
  const [status, rules, now] = await Promise.all([
    governanceOf(site).status(BigInt(key.id)),
    rulesOf(site),
    timeOf(site.home),
  ]);
  const { calls, descriptionHash } = given;
  const description =
    keccak256(new TextEncoder().encode(given.description)) === descriptionHash ? given.description : "";
  const content = proposalIdOf(calls, descriptionHash) === key.id ? { calls, description, descriptionHash } : undefined;
  return { ...key, ...status, votes: SUPPORTS.map((choice) => status.votes[choice]), rules, now, content };
}

/**
 * Reads an account's voting power for a proposal. Returns the current voting power if no proposal is given, or if its
 * snapshot has not been taken yet.
 */
export const weightOf = (site: Site, account: string, proposal?: Key): Promise<VotingPower> =>
  governanceOf(site).votingPower(account, proposal && BigInt(proposal.id));

export const UNREADABLE = t(
  "This action could not be decoded. Whatever the description says, vote for it only if you have verified it yourself.",
);

/**
 * Builds the terms for a transaction review. They describe the proposal's calls and never include the proposer's
 * description.
 */
function effectOf(site: Site, calls: readonly ProposalCall[] | undefined): Action["terms"] {
  const texts = calls?.map((call) => callText(site, call)) ?? [undefined];
  return {
    effect: texts.filter(Boolean).join(" · "),
    amount: null,
    ...(texts.includes(undefined) && { warning: UNREADABLE }),
  };
}

export const CHOICE_NAMES: Readonly<Record<Support, string>> = {
  for: t("For"),
  against: t("Against"),
  abstain: t("Abstain"),
};

/**
 * Casts a vote with all of the connected account's voting power.
 * @throws UserFacingError if the account has no voting power.
 */
export async function vote(user: ConnectedAccount, proposal: Proposal, choice: Support, reason: string): Promise<void> {
  const { site, address } = user;
  const call = await governanceOf(site)
    .prepareVote(address, BigInt(proposal.id), choice, reason.trim())
    .catch((error: unknown) => Promise.reject(asReverted(error)));
  await transact(user, {
    label: t("Vote “{choice}” with {amount}", {
      choice: CHOICE_NAMES[choice],
      amount: amountText(call.weight, site.cos),
    }),
    call: callOn(site.home, call),
    terms: {
      ...effectOf(site, proposal.content?.calls),
      amount: exactText(call.weight, site.cos),
      when: t("A vote cannot be changed."),
    },
  });
}

/**
 * Returns the actions other than voting that an account can take on a proposal. Anyone can queue or execute it when it
 * is ready. The governor decides who can cancel it.
 */
export async function stepsOf(site: Site, proposal: Proposal, account?: string): Promise<readonly Action[]> {
  const { id, content, state, eta, now } = proposal;
  if (content === undefined || !["pending", "active", "succeeded", "queued"].includes(state)) return [];
  const governance = governanceOf(site);
  const canCancel = await governance.canCancel(BigInt(id), account ?? ZeroAddress);
  const possible = [
    [state === "succeeded", "queue", t("Queue")],
    [state === "queued" && eta <= now, "execute", t("Execute")],
    [canCancel, "cancel", t("Cancel proposal")],
  ] as const;
  return possible.flatMap(([isPossible, method, label]) =>
    isPossible
      ? [
          {
            label,
            call: callOn(site.home, governance.prepareStep(method, content)),
            terms: { ...effectOf(site, content.calls) },
          },
        ]
      : [],
  );
}

/**
 * Submits a proposal and returns its ID.
 * @throws UserFacingError if, for example, the account is below the proposal threshold.
 */
export async function propose(user: ConnectedAccount, calls: readonly ProposalCall[], text: string): Promise<Key> {
  const { site, address } = user;
  const [{ threshold }, { stake, pool, isRemoved }] = await Promise.all([rulesOf(site), weightOf(site, address)]);
  if (isRemoved) throw new Reverted("ValidatorRemoved");
  if (stake + pool < threshold) {
    const [needed, held] = [threshold, stake + pool].map((amount) => amountText(amount, site.cos));
    throw new UserFacingError(
      "TOO_FEW_VOTES",
      t("To create a proposal, you need {needed} staked or in your validator pool. You have {held}.", { needed, held }),
    );
  }
  const prepared = governanceOf(site).prepareProposal(address, calls, text);
  const call = callOn(site.home, prepared);
  await transact(user, { label: t("Propose"), call, terms: { ...effectOf(site, calls) } });
  return { id: `${prepared.proposal.id}` };
}
