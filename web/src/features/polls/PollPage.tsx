import { useSignal } from "@preact/signals";
import { POLL_LIMITS } from "../../../../protocol/apps/polls/polls";
import { currentSecret } from "../../account/currentSecret";
import { connectedAccount } from "../../account/connectedAccount";
import { SignInButton, SiteFrame, type AccountProps } from "../../account/AccountFrame";
import { currentSite } from "../../chain/currentSite";
import { UserFacingError, type UserFacingErrorCode } from "../../ui/userFacingError";
import type { Site } from "../../chain/site";
import type { ConnectedAccount } from "../../chain/transact";
import { PlayerName } from "../../account/PlayerName";
import { playerName } from "../../account/knownNames";
import { NoSuchPage } from "../../ui/NoSuchPage";
import { MINUTE_MS, useCachedQuery } from "../../chain/queries";
import { t } from "../../ui/language";
import { Age, Pending, Section } from "../../ui/parts";
import { isSameAddress, momentText } from "../../ui/text";
import { ActionForm } from "../../chain/useAction";
import { IN_WORKER } from "./inWorker";
import { Secrecy, StageBadge } from "./parts";
import { readPoll, reclaim, seatOf, type Poll } from "./polls";
import { NO_KEEPER, hasVoted, takePart, vote, type Voter } from "./voting";

interface PollProps {
  readonly poll: Poll;
}

const voterOf = (user: ConnectedAccount): Voter => ({ user, secret: currentSecret(user), work: IN_WORKER });

export function PollPage({ id }: { readonly id: string }) {
  if (!/^0x[0-9a-f]{64}$/.test(id)) return <NoSuchPage />;
  return (
    <SiteFrame title={t("Secret poll")} back="/polls">
      {currentSite.value && <Shown site={currentSite.value} pollId={id} />}
    </SiteFrame>
  );
}

function Shown({ site, pollId }: { readonly site: Site; readonly pollId: string }) {
  // Refetch periodically, because no event is emitted when a stage's deadline passes.
  const everyMs = (poll?: Poll | null) => (poll?.stage === "ended" ? undefined : MINUTE_MS);
  const query = useCachedQuery(`poll ${pollId}`, () => readPoll(site, pollId), { topics: [pollId], everyMs });
  const poll = query.value;
  const user = connectedAccount.value;
  if (poll === undefined) return <Pending of={query} />;
  if (poll === null) return <p>{t("This poll does not exist on this network.")}</p>;
  return (
    <div class="column polls">
      <Age of={query} />
      <div class="panel">
        <h2>
          <bdi>{poll.question}</bdi>
        </h2>
        <p class="row">
          <StageBadge stage={poll.stage} />
          <small>{t("Poll by {creator}", { creator: playerName(poll.creator) })}</small>
        </p>
        {user === undefined ? (
          poll.stage !== "ended" && <SignInButton />
        ) : (
          <Acts key={user.address} user={user} poll={poll} />
        )}
        <p class="muted">{progressOf(poll)}</p>
      </div>
      <Counts poll={poll} />
      <details>
        <summary>{t("Members ({count})", { count: poll.members.length })}</summary>
        <ul class="rows">
          {poll.members.map(({ address, hasKey }) => (
            <li key={address}>
              <a href={`/players/${address}`}>
                <PlayerName address={address} />
              </a>
              {hasKey && <small>{t("Joined")}</small>}
            </li>
          ))}
        </ul>
      </details>
      <Secrecy />
    </div>
  );
}

function progressOf({ stage, ring: { length: keys }, members, votes, registersUntil, endsAt }: Poll): string {
  if (stage === "registration") {
    return t(
      "{keys} of {members} members joined. Voting starts when everyone has joined, or on {time} if at least five have.",
      {
        keys,
        members: members.length,
        time: momentText(registersUntil),
      },
    );
  }
  if (stage === "voting") {
    return t("{votes} of {keys} members voted. The poll ends when everyone has voted, or on {time}.", {
      votes,
      keys,
      time: momentText(endsAt),
    });
  }
  if (keys < POLL_LIMITS.minMembers) return t("Voting did not start because fewer than five members joined.");
  return t("{votes} of {keys} members voted.", { votes, keys });
}

function Acts({ user, poll }: AccountProps & PollProps) {
  const member = poll.members[seatOf(poll, user.address)];
  if (poll.stage === "ended") {
    if (poll.funds === 0n || !isSameAddress(poll.creator, user.address)) return null;
    const label = t("Reclaim unused gas");
    return <ActionForm label={label} action={() => reclaim(user, poll).then(() => label)} />;
  }
  if (member === undefined) return <p>{t("You are not a member of this poll.")}</p>;
  if (poll.stage === "voting") {
    return member.hasKey ? (
      <Ballot key={poll.pollId} user={user} poll={poll} />
    ) : (
      <p>{t("You did not join before voting started.")}</p>
    );
  }
  if (member.hasKey) return <p>{t("You have joined. Come back when voting starts.")}</p>;
  const label = t("Join poll");
  return <ActionForm look="primary" label={label} action={() => takePart(voterOf(user), poll).then(() => label)} />;
}

function Ballot({ user, poll }: AccountProps & PollProps) {
  const choice = useSignal(-1);
  const failure = useSignal<UserFacingErrorCode | "">("");
  const isDone = useSignal(hasVoted(user, poll.pollId));
  if (isDone.value) {
    return (
      <>
        <p>
          {failure.value === "TagUsed"
            ? t("You have already voted. A vote cannot be changed.")
            : t("Your vote was counted.")}
        </p>
        <button
          onClick={() => {
            isDone.value = false;
          }}
        >
          {t("Not sure? Resend your vote")}
        </button>
      </>
    );
  }
  const voting = (label: string, inPublic: boolean) => async (): Promise<string> => {
    if (choice.value < 0) throw new UserFacingError("NO_CHOICE", t("Choose an answer first."));
    await vote(voterOf(user), poll, choice.value, inPublic).catch((error: UserFacingError) => {
      if (!inPublic || error.code === "TagUsed") failure.value = error.code;
      isDone.value = error.code === "TagUsed";
      throw error;
    });
    isDone.value = true;
    return label;
  };
  const secretly = t("Vote anonymously");
  const publicly = t("Vote publicly");
  return (
    <>
      <ActionForm look="primary" label={secretly} action={voting(secretly, false)}>
        <div class="choices" role="radiogroup" aria-label={t("Your vote in this poll")}>
          {poll.choices.map(({ text }, at) => (
            <label key={at}>
              <input
                type="radio"
                name="choice"
                onChange={() => {
                  choice.value = at;
                }}
              />
              <bdi>{text}</bdi>
            </label>
          ))}
        </div>
      </ActionForm>
      {failure.value === NO_KEEPER && <ActionForm label={publicly} action={voting(publicly, true)} />}
    </>
  );
}

function Counts({ poll: { stage, choices, votes } }: PollProps) {
  return (
    <Section title={stage === "ended" ? t("Poll results") : t("Votes so far")}>
      <ul class="counts">
        {choices.map(({ text, count }, at) => (
          <li key={at} class="time-axis">
            <bdi>{text}</bdi>
            <strong key={count}>{count}</strong>
            <progress aria-hidden value={count} max={votes || 1} />
          </li>
        ))}
      </ul>
    </Section>
  );
}
