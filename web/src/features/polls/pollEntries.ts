import type { ListedPoll } from "../../../../protocol/apps/polls/pollsApi";
import { connectedAccount } from "../../account/connectedAccount";
import { playerName } from "../../account/knownNames";
import { gather } from "../../chain/position";
import type { InboxEntry } from "../../chain/webApps";
import { t } from "../../ui/language";
import { readPoll, seatOf } from "./polls";
import { hasVoted } from "./voting";

/** Reads polls from the chain, and returns an entry for each one that the connected account can join or vote in. */
export function duePolls(polls: readonly ListedPoll[]): Promise<readonly InboxEntry[]> {
  const user = connectedAccount.value;
  return gather(polls, async ({ pollId }) => {
    if (user === undefined || user.site.finished.has(pollId) || hasVoted(user, pollId)) return [];
    const poll = await readPoll(user.site, pollId);
    if (poll?.stage === "ended") user.site.finished.add(pollId);
    const member = poll?.members[seatOf(poll, user.address)];
    if (!poll || !member || poll.stage !== (member.hasKey ? "voting" : "registration")) return [];
    const title = member.hasKey ? t("A poll is waiting for your vote") : t("You are invited to a poll");
    return [{ key: pollId, title, detail: poll.question, href: `/polls/${pollId}` }];
  });
}

/** Returns entries for polls by unknown creators, without their questions. */
export const strangersPolls = (polls: readonly ListedPoll[]): readonly InboxEntry[] =>
  polls.map(({ pollId, creator }) => ({
    key: pollId,
    title: t("Poll by {creator}", { creator: playerName(creator) }),
    href: `/polls/${pollId}`,
  }));
