import "../play.css";
import type { GameWithRules } from "../../../../../protocol/api/hostedGames";
import type { Page, Rating } from "../../../../../protocol/api/indexerApi";
import { remembered } from "../../../account/remembered";
import { readyNetwork } from "../../../chain/networkState";
import { useApi } from "../../../chain/queries";
import { t } from "../../../ui/language";
import { Row, Section, Title } from "../../../ui/parts";
import { Icon } from "../../../ui/Icon";
import { fileUrl, localize } from "../../../chain/games";
import { SeatCard } from "../lobby/SeatCard";
import { TournamentCard } from "../lobby/TournamentCard";
import { PlayerLink } from "../../../account/PlayerLink";
import { BotRecordSection } from "../progress/BotRecordViews";
import { ProvisionalNote, ratingText } from "../progress/ratings";
import { QuestList } from "../QuestList";
import { RulesList } from "../RulesList";

interface OverviewProps {
  readonly game: GameWithRules;
  /** The URL of the game against a bot, if the game has one. */
  readonly practicePath: string | undefined;
}

/** Shows the ways to play a game, followed by its rules, tournament, quests and ranking. */
export function GameOverview({ game, practicePath }: OverviewProps) {
  const { manifest } = game;
  const { name, line } = localize(manifest);
  return (
    <>
      <Title text={name} back="/" />
      <div class="two game">
        <div class="game-cover">
          <img src={fileUrl(manifest.picture)} alt="" />
          <p>{line}</p>
          {practicePath && (
            <a class="button" href={practicePath}>
              <Icon name="play" />
              {t("Play a bot")}
            </a>
          )}
        </div>
        <section class="seat-card" aria-label={t("Play online")}>
          <SeatCard game={game} />
        </section>
        <BotRecordSection game={game} />
        <Section title={t("Rules")}>
          <RulesList manifest={manifest} />
        </Section>
        <TournamentCard gameId={game.id} />
        {readyNetwork() && game.id !== 0 && <QuestList game={game} owner={remembered.value?.address.toLowerCase()} />}
        {readyNetwork() && game.id !== 0 && <Ranking game={game} />}
      </div>
    </>
  );
}

function Ranking({ game }: { readonly game: GameWithRules }) {
  const rows = useApi<Page<Rating>>(`/games/${game.id}/ranking?limit=10`, () => undefined).value?.rows;
  return (
    <Section title={t("Leaderboard")}>
      {rows?.length === 0 && <p class="muted">{t("Nobody is ranked yet. Play one rated game to appear here.")}</p>}
      <ol class="rows">
        {rows?.map(({ owner, rating, games, wins, isProvisional }) => (
          <Row key={owner} title={<PlayerLink owner={owner} />} detail={t("{wins} of {games} won", { wins, games })}>
            <strong>{ratingText(rating, isProvisional)}</strong>
          </Row>
        ))}
      </ol>
      {rows?.some(({ isProvisional }) => isProvisional) && <ProvisionalNote />}
    </Section>
  );
}
