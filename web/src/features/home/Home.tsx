import "./home.css";
import { useEffect } from "preact/hooks";
import { ACTIVITY_PATH, type Activity } from "../../../../protocol/api/activity";
import { isSinglePlayer, type HostedGame } from "../../../../protocol/api/hostedGames";
import { ask } from "../../../../sdk/site/server";
import { dueEntries } from "../../account/dueEntries";
import { remembered } from "../../account/remembered";
import { fileUrl, localize, useGames, useWaiting } from "../../chain/games";
import { readyNetwork, server } from "../../chain/networkState";
import { useCachedQuery } from "../../chain/queries";
import { Starting } from "../../chain/Starting";
import { t } from "../../ui/language";
import { Age } from "../../ui/parts";
import { EntryCard } from "../inbox/EntryCard";
import { BotRecordCard, DailyCard, QuestCard, TournamentCard, WatchCard } from "./cards";

/** Polling interval for the number of players. The server sends no change notification for it. */
const ACTIVITY_MS = 31_000;
/** Maximum number of inbox entries on the home page. */
const MAX_ENTRIES = 2;

/** Reads who is playing, without the site's bots. It returns undefined rather than a count that may be out of date. */
function useActivity(): Activity | undefined {
  const network = readyNetwork();
  const path = `${ACTIVITY_PATH}?exclude=${Object.keys(network?.bots ?? {}).join()}`;
  const read = async () =>
    network &&
    ask<Activity>(server, path)
      .then(normalized)
      .catch(() => undefined);
  return useCachedQuery(path, read, { everyMs: () => ACTIVITY_MS }).value;
}

/** Copies a response, and throws if it has the wrong shape. The sequencer may be another operator's. */
const normalized = ({ players, games }: Activity): Activity => ({
  players: Number(players),
  games: games.map(({ gameId, players: count, table: { name, owners, isRunning } }) => ({
    gameId,
    players: Number(count),
    table: { name: String(name), owners: owners.map(String), isRunning },
  })),
});

/** The first page, with a button that starts a game, the list of games, and what is happening on the site. */
export function Home() {
  useEffect(() => {
    document.title = "COS GameNet";
  }, []);
  const query = useGames();
  const activity = useActivity();
  const waiting = useWaiting();
  const games = query.value ?? [];
  const withQuests = games.find(({ id, manifest }) => id !== 0 && manifest.items.length > 0);
  const tiles = (isExample: boolean) =>
    games
      .filter(({ manifest }) => !isSinglePlayer(manifest) && (manifest.example === true) === isExample)
      .map((game) => (
        <Tile
          key={game.path}
          game={game}
          playing={activity?.games.find(({ gameId }) => gameId === game.id)?.players ?? 0}
          waiting={waiting.reduce((sum, { gameId, count }) => sum + (gameId === game.id ? count : 0), 0)}
        />
      ));
  return (
    <>
      <Hero playing={activity?.players ?? 0} />
      <Age of={query} />
      <ul class="games featured">{tiles(false)}</ul>
      <Starting />
      <ul class="cards">
        {dueEntries()
          .slice(0, MAX_ENTRIES)
          .map((entry) => (
            <EntryCard key={entry.key} entry={entry} />
          ))}
        {games.map((game) => (
          <BotRecordCard key={game.path} game={game} />
        ))}
        {games.map(
          (game) => game.id !== 0 && isSinglePlayer(game.manifest) && <DailyCard key={game.path} game={game} />,
        )}
        {games.map((game) => (
          <TournamentCard key={game.path} game={game} />
        ))}
        {withQuests && readyNetwork() && <QuestCard game={withQuests} />}
        {activity && <WatchCard games={games} activity={activity} />}
      </ul>
      <h2>{t("Examples")}</h2>
      <ul class="games">{tiles(true)}</ul>
    </>
  );
}

function Hero({ playing }: { readonly playing: number }) {
  const isVisitor = remembered.value === undefined;
  return (
    <div class="hero">
      {playing > 0 && (
        <p key={playing} class="live">
          {t("{count} playing", { count: playing })}
        </p>
      )}
      <h1>{t("Quick duels. Open rules.")}</h1>
      <a class="button primary" href={isVisitor ? "/play/heist?bot" : "/play/heist"}>
        {t("Play Heist now")}
      </a>
      <p>
        {isVisitor ? t("Free, two minutes, no sign-up.") : t("Online duels settle on-chain.")}{" "}
        <a href="/help">{t("How it works")}</a>
      </p>
    </div>
  );
}

interface TileProps {
  readonly game: HostedGame;
  /** The number of people who are playing the game. */
  readonly playing: number;
  /** The number of people who are waiting for an opponent. */
  readonly waiting: number;
}

function Tile({ game: { path, manifest }, playing, waiting }: TileProps) {
  const { name, line } = localize(manifest);
  const counts = [
    playing > 0 && t("{count} playing", { count: playing }),
    waiting > 0 && t("{count} waiting", { count: waiting }),
  ];
  const live = counts.filter(Boolean).join(" · ");
  return (
    <li>
      <a href={`/play/${path}`}>
        <img src={fileUrl(manifest.picture)} alt="" />
        <strong>{name}</strong>
        <p>{line}</p>
        {live && (
          <span key={live} class="live">
            {live}
          </span>
        )}
      </a>
    </li>
  );
}
