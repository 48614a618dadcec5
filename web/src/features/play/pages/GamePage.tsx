import "../play.css";
import type { GameWithRules } from "../../../../../protocol/api/hostedGames";
import type { Page, Rating } from "../../../../../protocol/api/indexerApi";
import { ServerError } from "../../../../../sdk/site/server";
import { remembered } from "../../../account/remembered";
import { NoSuchPage } from "../../../ui/NoSuchPage";
import { formatError } from "../../../chain/errorMessages";
import { readyNetwork } from "../../../chain/networkState";
import { useApi } from "../../../chain/queries";
import { t } from "../../../ui/language";
import { Pending, Row, Section, Title } from "../../../ui/parts";
import { Practice } from "../board/Practice";
import { fileUrl, useGame, localize } from "../../../chain/games";
import { SeatCard } from "../lobby/SeatCard";
import { TournamentCard } from "../lobby/TournamentCard";
import { PlayerLink } from "../../../account/PlayerLink";
import { QuestList } from "../QuestList";
import { RulesList } from "../RulesList";

/** Page for a single game, with matchmaking, a practice board, the rules and the ranking. */
export function GamePage({ id }: { readonly id: string }) {
  const query = useGame(id);
  const game = query.value;
  if (query.failure === "UNKNOWN") return <NoSuchPage />;
  if (query.failure === "SAMPLES_ONLY") return <NoSuchPage title={formatError(new ServerError(query.failure))} />;
  if (game === undefined) return <Pending of={query} />;
  const { manifest } = game;
  return (
    <>
      <Title text={localize(manifest).name} back="/" />
      <div class="two game">
        <section class="seat-card" aria-label={t("Play online")}>
          <SeatCard game={game} />
        </section>
        {manifest.practice ? (
          <Practice game={game} />
        ) : (
          <img class="game-picture" src={fileUrl(manifest.picture)} alt="" />
        )}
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
      {rows?.length === 0 && <p class="muted">{t("Nobody is ranked yet. Play 10 different opponents to qualify.")}</p>}
      <ol class="rows">
        {rows?.map(({ owner, rating, games, wins }) => (
          <Row key={owner} title={<PlayerLink owner={owner} />} detail={t("{wins} of {games} won", { wins, games })}>
            <strong>{rating}</strong>
          </Row>
        ))}
      </ol>
    </Section>
  );
}
