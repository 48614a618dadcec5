import { useSignal } from "@preact/signals";
import type { Page } from "../../../../protocol/api/indexerApi";
import type { ListedPoll, PollList } from "../../../../protocol/apps/polls/pollsApi";
import { AccountFrame, type AccountProps } from "../../account/AccountFrame";
import { askLists } from "../../chain/events";
import { playerName } from "../../account/knownNames";
import { useCachedQuery } from "../../chain/queries";
import { t } from "../../ui/language";
import { ListState, Pager } from "../../ui/lists";
import { Badge, Row, Section } from "../../ui/parts";
import { Secrecy, StageBadge } from "./parts";
import { readStage } from "./polls";
import { hasVoted } from "./voting";

const TITLES: Readonly<Record<PollList, string>> = {
  known: t("Poll invitations"),
  own: t("Your polls"),
  strangers: t("Invitations from people you don’t know"),
};

export const PollsPage = () => <AccountFrame title={t("Secret polls")} Content={Polls} />;

const Polls = ({ user }: AccountProps) => (
  <div class="column polls">
    <p>
      <a class="button primary" href="/polls/new">
        {t("New poll")}
      </a>
    </p>
    {(Object.keys(TITLES) as PollList[]).map((list) => (
      <List key={list} user={user} list={list} />
    ))}
    <Secrecy />
  </div>
);

function List({ user, list }: AccountProps & { readonly list: PollList }) {
  const { site, address } = user;
  const before = useSignal("");
  const path = `/api/polls?account=${address}&list=${list}&limit=10${before.value}`;
  const read = async () => {
    const { rows, next } = await askLists<Page<ListedPoll>>(site, path);
    const staged = rows.map(async (row) => ({ ...row, stage: await readStage(site, row.pollId) }));
    return { rows: await Promise.all(staged), next };
  };
  const query = useCachedQuery(path, read, { topics: [address] });
  const page = query.value;
  const isOwn = list === "own";
  if (!isOwn && !page?.rows.length && !before.value && !query.failure) return null;
  return (
    <Section title={TITLES[list]}>
      <ListState of={query} />
      <ul class="rows">
        {page?.rows.map(({ pollId, creator, question, stage }) => {
          const by = t("Poll by {creator}", { creator: playerName(creator) });
          // Hide the question of a poll from an unknown creator until the user opens that poll.
          const [title, detail] = list === "strangers" ? [by] : [question, by];
          const link = (
            <a href={`/polls/${pollId}`}>
              <bdi>{title}</bdi>
            </a>
          );
          return (
            <Row key={pollId} title={link} detail={detail}>
              {stage === "voting" && hasVoted(user, pollId) ? (
                <Badge word="voted" text={t("Voted")} />
              ) : (
                <StageBadge stage={stage} />
              )}
            </Row>
          );
        })}
      </ul>
      <Pager before={before} next={page?.next} />
    </Section>
  );
}
