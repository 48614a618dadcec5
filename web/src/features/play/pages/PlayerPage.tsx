import { ask } from "../../../../../sdk/site/server";
import { ownGuests, playerAddress } from "../../../account/remembered";
import "../play.css";
import type { GameResult, Page, Player } from "../../../../../protocol/api/indexerApi";
import { Inventory } from "../../market/Inventory";
import { playerName } from "../../../account/knownNames";
import { Lazy } from "../../../ui/Lazy";
import { NoSuchPage } from "../../../ui/NoSuchPage";
import { money, server } from "../../../chain/networkState";
import { useApi, useCachedQuery } from "../../../chain/queries";
import { Identity } from "../../../ui/Identity";
import { t } from "../../../ui/language";
import { Age, Row, Section, Title } from "../../../ui/parts";
import { momentText } from "../../../ui/text";
import { useGames, localize } from "../../../chain/games";
import { nameOf } from "../../../account/PlayerLink";
import { ProvisionalNote, ratingText } from "../progress/ratings";
import { QuestList } from "../QuestList";
import { placeOf } from "../table/place";

const friendButtons = async () => (await import("../../friends/FriendButtons")).FriendButtons;

/** Profile page that shows a player's ratings, items, quests and game history. */
export const PlayerPage = ({ id }: { readonly id: string }) =>
  /^0x[0-9a-f]{40}$/i.test(id) ? <Profile owner={id.toLowerCase()} /> : <NoSuchPage />;

async function resultsOf(owners: readonly string[]): Promise<readonly GameResult[]> {
  const pages = await Promise.all(
    owners.map((owner) => ask<Page<GameResult>>(server, `/api/players/${owner}/results`)),
  );
  return pages.flatMap(({ rows }) => rows);
}

function Profile({ owner }: { readonly owner: string }) {
  const player = useApi<Player>(`/players/${owner}`);
  const guests = owner === playerAddress() ? ownGuests().filter((each) => each !== owner) : [];
  const own = useApi<Page<GameResult>>(`/players/${owner}/results`).value?.rows;
  const asGuest = useCachedQuery(`guest results ${guests}`, () => resultsOf(guests), { topics: guests }).value ?? [];
  const results = own && [...own, ...asGuest].sort((a, b) => b.time - a.time);
  const games = useGames().value;
  const gameName = (gameId: number): string => {
    const game = games?.find(({ id, versions }) => id === gameId || versions?.includes(gameId));
    return game === undefined ? t("Game {gameId}", { gameId }) : localize(game.manifest).name;
  };
  return (
    <div class="column">
      <Title text={playerName(owner)} back="/" />
      <p>
        <a href={`/explorer/addresses/${owner}`}>
          <Identity address={owner} />
        </a>
      </p>
      <Lazy isQuiet load={friendButtons} props={{ owner }} />
      <Age of={player} source={t("The indexer")} />
      <Section title={t("Ratings")}>
        {results?.length === 0 && <p class="muted">{t("No games recorded yet.")}</p>}
        <ul class="rows">
          {player.value?.ratings.map(({ gameId, rating, wins, games, isProvisional }) => (
            <Row
              key={gameId}
              title={<a href={`/play/${gameId}`}>{gameName(gameId)}</a>}
              detail={t("{wins} of {games} won", { wins, games })}
            >
              <strong>{ratingText(rating, isProvisional)}</strong>
            </Row>
          ))}
        </ul>
        {player.value?.ratings.some(({ isProvisional }) => isProvisional) && <ProvisionalNote />}
      </Section>
      <Inventory owner={owner} />
      {games
        ?.filter(({ id }) => player.value?.ratings.some(({ gameId }) => gameId === id))
        .map((game) => (
          <QuestList key={game.id} game={game} owner={owner} />
        ))}
      <Section title={t("Games")}>
        <ul class="rows">
          {results?.map(({ table, gameId, seats, shares, paid, stake, asset, time }) => {
            const seat = seats.findIndex((each) => each === owner || guests.includes(each));
            const gain = asset === 0 ? BigInt(paid[seat] ?? 0) - BigInt(stake) : 0n;
            const place = { won: t("Victory"), drawn: t("Draw"), lost: t("Defeat") }[placeOf(shares, seat)];
            const others = seats
              .filter((each) => each !== seats[seat])
              .map(nameOf)
              .join(", ");
            return (
              <Row
                key={table}
                title={<a href={`/table/${table}`}>{`${place}: ${gameName(gameId)}`}</a>}
                detail={`${others} · ${momentText(time)}`}
              >
                <strong translate={false}>{gain !== 0n && (gain < 0n ? `−${money(-gain)}` : `+${money(gain)}`)}</strong>
              </Row>
            );
          })}
        </ul>
      </Section>
    </div>
  );
}
