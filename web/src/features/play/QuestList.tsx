import type { HostedGame } from "../../../../protocol/api/hostedGames";
import { t } from "../../ui/language";
import { Row, Section } from "../../ui/parts";
import { momentText } from "../../ui/text";
import { localize } from "../../chain/games";
import { countsUntil } from "./quests";
import { useQuests } from "./useQuests";

interface QuestListProps {
  readonly game: HostedGame;
  /** The player's lowercase address, or undefined if nobody is signed in. */
  readonly owner: string | undefined;
}

/** A quest's deadline is not shown if it is further in the future than this. */
const FAR_SECONDS = 366 * 86_400;

/** Lists a game's quests and achievements with a player's progress. Renders nothing if the game has none. */
export const QuestList = (props: QuestListProps) =>
  props.game.manifest.items.length + props.game.manifest.achievements.length > 0 ? <Rows {...props} /> : null;

function Rows({ game, owner }: QuestListProps) {
  const { quests, achievements } = useQuests(game, owner);
  const rows = quests.map(({ quest, reward, isClaimed, isDone, isPending, counts }) => {
    const until = countsUntil(quest);
    const state =
      isDone && !isPending
        ? t("Completed. You will get the reward once your games are finalized.")
        : until < Date.now() / 1_000 + FAR_SECONDS && t("Games count until {time}.", { time: momentText(until) });
    return (
      <Row
        key={quest.id}
        title={`${quest.amount} × ${reward.name}`}
        detail={isClaimed ? undefined : [counts, state].filter(Boolean).join(" — ")}
      >
        {isClaimed && <a href={`/market/${game.path}`}>{t("Received")}</a>}
      </Row>
    );
  });
  return rows.length + achievements.length === 0 ? null : (
    <Section title={t("{name} quests", { name: localize(game.manifest).name })}>
      <ul class="rows">
        {rows}
        {achievements.map(({ name, line, isAchieved }) => (
          <Row key={name} title={name} detail={line}>
            {isAchieved && <strong>{t("Achieved")}</strong>}
          </Row>
        ))}
      </ul>
    </Section>
  );
}
