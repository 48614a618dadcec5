import type { Activity } from "../../../../protocol/api/activity";
import type { HostedGame } from "../../../../protocol/api/hostedGames";
import type { Score } from "../../../../protocol/api/indexerApi";
import type { Tournament } from "../../../../protocol/api/siteNetwork";
import { chainSeconds } from "../../../../sdk/site/server";
import { nameOf } from "../../account/PlayerLink";
import { remembered } from "../../account/remembered";
import { fileUrl, localize } from "../../chain/games";
import { requireNetwork } from "../../chain/networkState";
import { useApi } from "../../chain/queries";
import { Icon } from "../../ui/Icon";
import { t } from "../../ui/language";
import { Card } from "../../ui/parts";
import { durationText } from "../../ui/text";
import { botRecordOf, recordText, recordTitle } from "../play/progress/shownRecords";
import { useLeaderboard } from "../play/useLeaderboard";
import { useQuests } from "../play/useQuests";
import { scoresPath, tournamentOf } from "../play/tournament";

interface GameProps {
  readonly game: HostedGame;
}

/** Starts today's challenge of a single-player game, and shows the player's streak. */
export function DailyCard({ game }: GameProps) {
  const { name, line } = localize(game.manifest);
  const count = useLeaderboard(game.id).value?.streak;
  return (
    <Card
      href={`/play/${game.path}?run`}
      picture={<img src={fileUrl(game.manifest.picture)} alt="" />}
      title={t("Daily challenge: {name}", { name })}
      detail={count ? t("{count}-day streak", { count }) : line}
    />
  );
}

/** Shows this browser's record against a game's bots. Renders nothing before the first such game. */
export function BotRecordCard({ game }: GameProps) {
  const record = botRecordOf(game);
  if (record === undefined) return null;
  return (
    <Card
      href={`/play/${game.path}`}
      picture={<img src={fileUrl(game.manifest.picture)} alt="" />}
      title={`${localize(game.manifest).name} · ${recordTitle(record)}`}
      detail={recordText(record)}
    />
  );
}

/** Shows a game's running or next tournament. Renders nothing if it has none. */
export function TournamentCard({ game }: GameProps) {
  const found = tournamentOf(game.id);
  return found && (found.isRunning || !found.hasBegun) ? <Upcoming game={game} {...found} /> : null;
}

function Upcoming({ game, isRunning, ...tournament }: GameProps & Tournament & { readonly isRunning: boolean }) {
  const [leader] = useApi<Score[]>(scoresPath(tournament)).value ?? [];
  const duration = durationText((isRunning ? tournament.until : tournament.from) - chainSeconds(requireNetwork()));
  const time = isRunning ? t("Ends in {duration}", { duration }) : t("Starts in {duration}", { duration });
  return (
    <Card
      href={`/play/${game.path}`}
      picture={<Icon name="trophy" />}
      title={t("{name} tournament", { name: localize(game.manifest).name })}
      detail={leader ? `${time} · ${t("Leader: {name}", { name: nameOf(leader.owner) })}` : time}
    >
      {isRunning && t("Join")}
    </Card>
  );
}

/** Shows a game's newest quest that the player has not completed, with their progress. */
export function QuestCard({ game }: GameProps) {
  const { quests } = useQuests(game, remembered.value?.address.toLowerCase());
  const open = quests.find(({ isClaimed, isDone }) => !isClaimed && !isDone);
  if (open === undefined) return null;
  const { reward, counts, fraction } = open;
  const title = t("Quest: earn {name}", { name: reward.name });
  return (
    <Card
      href={`/play/${game.path}`}
      picture={<img src={reward.picture} alt="" />}
      title={title}
      detail={
        <>
          {`${reward.game} · ${counts}`}
          <progress value={fraction} aria-label={title} />
        </>
      }
    />
  );
}

/** Links to a running table of the busiest listed game, or else to a game that has ended. A real-time match cannot be watched. */
export function WatchCard({ games, activity }: { readonly games: readonly HostedGame[]; readonly activity: Activity }) {
  const tables = activity.games.flatMap(({ gameId, table }) =>
    games
      .filter(({ id, manifest }) => id === gameId && !manifest.live)
      .map(({ manifest }) => ({ ...table, game: localize(manifest).name })),
  );
  const table = tables.find(({ isRunning }) => isRunning) ?? tables[0];
  if (table === undefined) return null;
  const { game, name, owners, isRunning } = table;
  return (
    <Card
      href={`/table/${name}`}
      picture={<Icon name="play" />}
      title={isRunning ? t("Live: {game}", { game }) : t("Latest game: {game}", { game })}
      detail={owners.map(nameOf).join(" · ")}
    >
      {t("Watch")}
    </Card>
  );
}
