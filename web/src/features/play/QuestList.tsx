import type { HostedGame } from "../../../../protocol/api/hostedGames";
import type { GameQuests, IndexedQuest } from "../../../../protocol/api/indexerApi";
import type { QuestProgress } from "../../../../protocol/api/siteNetwork";
import { ask } from "../../../../sdk/site/server";
import { catalogueOf } from "../market/catalogue";
import { server } from "../../chain/networkState";
import { MINUTE_MS, SOON_MS, useApi, useCachedQuery } from "../../chain/queries";
import { t } from "../../ui/language";
import { Row, Section } from "../../ui/parts";
import { momentText } from "../../ui/text";
import { localize } from "../../chain/games";
import { countsUntil, isOpen, questsPath } from "./quests";

interface QuestListProps {
  readonly game: HostedGame;
  /** The player's lowercase address, or undefined if nobody is signed in. */
  readonly owner: string | undefined;
}

/** A quest's deadline is not shown if it is further in the future than this. */
const FAR_SECONDS = 366 * 86_400;

const has = (bits: string | undefined, bit: number): boolean => ((BigInt(bits ?? 0) >> BigInt(bit)) & 1n) === 1n;

/** Lists a game's quests and achievements with a player's progress. Renders nothing if the game has none. */
export const QuestList = (props: QuestListProps) =>
  props.game.manifest.items.length + props.game.manifest.achievements.length > 0 ? <Rows {...props} /> : null;

function Rows({ game, owner }: QuestListProps) {
  const { quests = [], claimed = [], achievements } = useApi<GameQuests>(questsPath(game.id, owner)).value ?? {};
  const isAsked = owner !== undefined && quests.length > 0;
  const read = async () => (isAsked ? ask<QuestProgress[]>(server, `/sponsor/quests/${owner}`) : []);
  const progress = useCachedQuery(`progress ${isAsked && owner}`, read, {
    topics: [owner],
    everyMs: (all) => (all?.some(({ pending }) => pending > 0) ? SOON_MS : MINUTE_MS),
  }).value;
  const named = game.manifest.achievements.map((each) => localize(each));
  const rows = quests.flatMap((quest) => {
    const [isClaimed, own] = [claimed.includes(quest.id), progress?.find((each) => each.quest === quest.id)];
    const reward = catalogueOf(game).find(({ id }) => `${id}` === quest.item);
    const steps = stepsOf(quest, named, own);
    const isDone = steps.every(([, done, wanted]) => done >= wanted);
    if (reward === undefined || !(isClaimed || (game.isListed && isOpen(quest)))) return [];
    const until = countsUntil(quest);
    const state = isDone
      ? t("Completed. You will get the reward once your games are finalized.")
      : until < Date.now() / 1_000 + FAR_SECONDS && t("Games count until {time}.", { time: momentText(until) });
    const counts = steps.map(([name, done, wanted]) => `${name} ${Math.min(done, wanted)}/${wanted}`);
    return [
      <Row
        key={quest.id}
        title={`${quest.amount} × ${reward.name}`}
        detail={isClaimed ? undefined : [counts.join(" · "), state].filter(Boolean).join(" — ")}
      >
        {isClaimed && <a href={`/market/${game.path}`}>{t("Received")}</a>}
      </Row>,
    ];
  });
  return rows.length + named.length === 0 ? null : (
    <Section title={t("{name} quests", { name: localize(game.manifest).name })}>
      <ul class="rows">
        {rows}
        {named.map(({ name, line }, bit) => (
          <Row key={name} title={name} detail={line}>
            {has(achievements, bit) && <strong>{t("Achieved")}</strong>}
          </Row>
        ))}
      </ul>
    </Section>
  );
}

function stepsOf(quest: IndexedQuest, named: readonly { readonly name: string }[], own: QuestProgress | undefined) {
  const steps: (readonly [name: string, done: number, wanted: number])[] = [
    [t("Games"), own?.played ?? 0, quest.played],
    [t("Wins"), own?.won ?? 0, quest.won],
    ...Array.from(
      { length: 256 },
      (_, bit) =>
        [
          named[bit]?.name ?? `#${bit}`,
          Number(has(own?.achievements, bit)),
          Number(has(quest.achievements, bit)),
        ] as const,
    ),
  ];
  return steps.filter(([, , wanted]) => wanted > 0);
}
