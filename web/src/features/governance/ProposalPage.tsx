import { useSignal } from "@preact/signals";
import { useCallback } from "preact/hooks";
import { isEvent } from "../../../../protocol/api/indexedEvents";
import type { IndexedEvent, Page } from "../../../../protocol/api/indexerApi";
import {
  EXPIRY_SECONDS,
  SUPPORTS,
  descriptionText,
  type ProposalState,
  type Support,
} from "../../../../protocol/apps/governance/proposal";
import type { VotingPower } from "../../../../sdk/governance/governanceTypes";
import { ask } from "../../../../sdk/site/server";
import { connectedAccount, requireAccount } from "../../account/connectedAccount";
import { Send } from "../../account/Positions";
import type { Site } from "../../chain/site";
import { accountText } from "../../account/knownNames";
import { NoSuchPage } from "../../ui/NoSuchPage";
import { MINUTE_MS, SOON_MS, useCachedQuery } from "../../chain/queries";
import { Terms, TextField } from "../../ui/fields";
import { t } from "../../ui/language";
import { NextPage, usePageQuery } from "../../ui/lists";
import { Age, Empty, Pending, Row, Section } from "../../ui/parts";
import { amountText, durationText, momentText } from "../../ui/text";
import { ActionForm } from "../../chain/useAction";
import { CHOICE_NAMES, UNREADABLE, readProposal, stepsOf, vote, weightOf, type Proposal, votesOf } from "./governor";
import { Calls, GovernFrame, StateBadge, WeightRows, useGoverned, type SiteProps } from "./parts";
import { LongText } from "../../ui/longText";

type Props = SiteProps & { readonly proposal: Proposal };

const CHOICES: readonly Support[] = ["for", "against", "abstain"];
/** Polling interval for the vote totals, which take one request. */
const TALLY_MS = 15_000;

/**
 * Page for one governance proposal. It shows what the proposal's calls do first, followed by the proposer's unverified
 * description.
 */
export function ProposalPage({ id }: { readonly id: string }) {
  // A new component in each render would be mounted again, and lose a vote in progress.
  const Content = useCallback(({ site }: SiteProps) => <Details site={site} id={id} />, [id]);
  if (!/^\d{1,78}$/.test(id)) return <NoSuchPage />;
  return <GovernFrame title={t("Proposal")} back="/govern" Content={Content} />;
}

async function readView(site: Site, id: string, account: string | undefined) {
  const proposal = await readProposal(site, { id });
  const [weight, steps] = await Promise.all([
    account === undefined ? undefined : weightOf(site, account, proposal),
    stepsOf(site, proposal, account),
  ]);
  return { proposal, weight, steps };
}

/**
 * Returns the time at which a proposal's state next changes without an on-chain event, such as when voting starts or
 * ends. Returns undefined if the state is final.
 */
function nextChange({ state, snapshot, deadline, eta, now }: Proposal): bigint | undefined {
  const expiry = (eta || deadline) + BigInt(EXPIRY_SECONDS);
  const times: Partial<Record<ProposalState, bigint>> = {
    pending: snapshot,
    active: deadline,
    succeeded: expiry,
    queued: now < eta ? eta : expiry,
  };
  return times[state];
}

function meaningOf(proposal: Proposal): string {
  const { state, now, eta, rules } = proposal;
  const time = momentText(nextChange(proposal) ?? 0);
  const meanings: Readonly<Record<ProposalState, string>> = {
    pending: t("Voting starts on {time}. Your voting power is the COS you have staked or delegated at that time.", {
      time,
    }),
    active: t(
      "Voting ends on {time}. If the outcome changes late, voting stays open for up to {answer} after the change.",
      {
        time,
        answer: durationText(rules.extensionSeconds),
      },
    ),
    succeeded: t("Anyone can queue this proposal until {time}.", { time }),
    queued:
      now < eta
        ? t("This proposal can be executed from {time}.", { time })
        : t("Anyone can execute this proposal until {time}.", { time }),
    executed: t("This proposal was executed."),
    defeated: t("This proposal did not reach the quorum or a majority."),
    cancelled: t(
      "This proposal was cancelled by its proposer, the guardian, the security council or the admin, or because its proposer fell below the threshold.",
    ),
    expired: t("This proposal was not executed in time."),
  };
  return meanings[state];
}

function Details({ site, id }: SiteProps & Pick<Proposal, "id">) {
  const account = connectedAccount.value?.address;
  const query = useGoverned(
    site,
    `proposal ${id} ${account}`,
    () => readView(site, id, account),
    (view) => {
      const change = view && nextChange(view.proposal);
      return view && change
        ? Math.min(MINUTE_MS, SOON_MS + 1_000 * Math.max(0, Number(change - view.proposal.now)))
        : undefined;
    },
  );
  if (query.failure === "UNKNOWN") {
    return <Empty text={t("Proposal not found. A new proposal appears here automatically.")} />;
  }
  if (query.value === undefined) return <Pending of={query} />;
  const { proposal, weight, steps } = query.value;
  const { state, content, proposer } = proposal;
  return (
    <>
      <Age of={query} />
      <p key={meaningOf(proposal)}>
        <StateBadge state={state} /> {meaningOf(proposal)}
      </p>
      <Section title={t("Proposed actions")}>
        {content === undefined ? (
          <p class="problem">{UNREADABLE}</p>
        ) : (
          <Calls site={site} calls={content.calls} isSimulated={nextChange(proposal) !== undefined} />
        )}
        <div class="row">
          {steps.map((step) => (
            <Send key={step.label} action={step} />
          ))}
        </div>
      </Section>
      <Section title={t("Proposer’s description")}>
        <small class="muted">
          <a href={`/explorer/addresses/${proposer}`}>{accountText(proposer)}</a> ·{" "}
          {t("This description is not verified. Only the actions above are executed.")}
        </small>
        <p class="statement" dir="auto" translate={false}>
          {descriptionText(content?.description ?? "")}
        </p>
      </Section>
      {(state === "pending" || state === "active") && <Ballot site={site} proposal={proposal} weight={weight} />}
      {state !== "pending" && <Tally site={site} proposal={proposal} />}
    </>
  );
}

function Ballot({ site, proposal, weight }: Props & { readonly weight: VotingPower | undefined }) {
  const reason = useSignal("");
  const cast = (choice: Support) => async (): Promise<string> => {
    await vote(await requireAccount(), proposal, choice, reason.value);
    return t("Your vote was recorded.");
  };
  const canVote = proposal.state === "active" && weight?.choice === undefined && weight?.total !== 0n;
  return (
    <Section title={t("Your vote")}>
      {weight && <WeightRows site={site} weight={weight} />}
      {weight?.choice && <p class="note">{t("You voted “{choice}”.", { choice: CHOICE_NAMES[weight.choice] })}</p>}
      {weight?.total === 0n && proposal.state === "active" && (
        <p>
          {weight.isRemoved
            ? t("A validator that was slashed or has left cannot vote.")
            : t("You had no staked or delegated COS when voting started.")}
        </p>
      )}
      {proposal.state === "pending" && <a href="/earn">{t("Stake or delegate COS to vote")}</a>}
      {canVote && (
        <>
          <TextField label={t("Reason (optional, permanently public)")} value={reason} />
          <div class="row">
            {CHOICES.map((choice) => (
              <ActionForm key={choice} label={CHOICE_NAMES[choice]} action={cast(choice)} />
            ))}
          </div>
        </>
      )}
    </Section>
  );
}

/**
 * Returns a proposal's vote totals. The change stream reports a vote only once the indexer has read its final block, so
 * the chain is also polled while voting is open.
 */
function useVotes({ site, proposal }: Props): readonly bigint[] {
  const { id, state } = proposal;
  const everyMs = () => (state === "active" ? TALLY_MS : undefined);
  const polled = useGoverned(site, `votes ${id} ${state}`, () => votesOf(site, proposal), everyMs);
  return polled.value ?? proposal.votes;
}

/** Fetches a page of a proposal's events, and fetches it again whenever the totals change. */
function useVoteList({ site, proposal }: Props, votes: readonly bigint[]): Page<IndexedEvent> | undefined {
  const path = `/api/events${usePageQuery() || "?limit=25"}&subject=proposal:${proposal.id}`;
  const { value } = useCachedQuery(`${path} ${votes.join()}`, () => ask<Page<IndexedEvent>>(site.server, path), {
    topics: [site.contracts.StakeGovernor],
    everyMs: () => (proposal.state === "active" ? MINUTE_MS : undefined),
    keepsLast: true,
  });
  return value;
}

function Tally(props: Props) {
  const { site } = props;
  const { rules } = props.proposal;
  const votes = useVotes(props);
  const events = useVoteList(props, votes);
  const cos = (amount: unknown): string => amountText(BigInt(`${amount}`), site.cos);
  const [, inFavour = 0n, abstain = 0n] = votes;
  const quorum = t("Quorum: {amount} of {quorum}, counting For and Abstain votes.", {
    amount: cos(inFavour + abstain),
    quorum: cos(rules.quorum),
  });
  return (
    <Section title={t("Votes")}>
      <Terms
        of={Object.fromEntries(CHOICES.map((choice) => [CHOICE_NAMES[choice], cos(votes[SUPPORTS.indexOf(choice)])]))}
      />
      <meter aria-label={t("Quorum")} max={Number(rules.quorum)} value={Number(inFavour + abstain)} />
      <p key={quorum} class="muted">
        {quorum} {t("Each vote below shows its voting power when it was cast.")}
      </p>
      <ul class="rows">
        {events?.rows
          .filter((event) => isEvent(event, "VoteCast", "VoteCastWithParams"))
          .map(({ key, args }) => (
            <Row
              key={key}
              title={`${accountText(`${args.voter}`)}: ${CHOICE_NAMES[SUPPORTS[Number(args.support)] as Support]}`}
              detail={<LongText class="statement" text={`${args.reason}`} max={500} />}
            >
              <span class="votes">{cos(args.weight)}</span>
            </Row>
          ))}
      </ul>
      <NextPage next={events?.next} />
    </Section>
  );
}
