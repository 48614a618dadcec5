import { useEffect, useRef } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { isSinglePlayer } from "../../../../../protocol/api/hostedGames";
import { ServerError } from "../../../../../sdk/site/server";
import { formatError } from "../../../chain/errorMessages";
import { useGame } from "../../../chain/games";
import { Lazy } from "../../../ui/Lazy";
import { NoSuchPage } from "../../../ui/NoSuchPage";
import { Pending } from "../../../ui/parts";

const overview = async () => (await import("./GameOverview")).GameOverview;
const daily = async () => (await import("../daily/DailyPage")).DailyPage;
const practice = async () => (await import("../practice/Practice")).Practice;
const matchPractice = async () => (await import("../match/MatchPractice")).MatchPractice;

/**
 * Page for a single game. With the `bot` parameter, it shows a full-screen game against a bot instead of the overview.
 * Each is loaded only when it is needed, so that a first game does not wait for the code that signs transactions.
 */
export function GamePage({ id }: { readonly id: string }) {
  const { bot, run, day } = useLocation().query;
  // A past day's leaderboard belongs to the version that its link names.
  const query = useGame(id, day === undefined);
  const game = query.value;
  const isPractice = bot !== undefined && game?.manifest.practice !== false;
  // Download the code while the game is being fetched. `Lazy` reports a failure.
  useEffect(
    () => void (isPractice ? practice() : (run ?? day) === undefined ? overview() : daily()).catch(() => undefined),
    [],
  );
  // The overview stays mounted during practice, so that a player can practice while waiting for an opponent.
  const hasOverview = useRef(false);
  hasOverview.current ||= !isPractice;
  if (query.failure === "UNKNOWN") return <NoSuchPage />;
  if (query.failure === "SAMPLES_ONLY") return <NoSuchPage title={formatError(new ServerError(query.failure))} />;
  if (game === undefined) return <Pending of={query} />;
  if (isSinglePlayer(game.manifest)) return <Lazy load={daily} props={{ game }} />;
  const back = `/play/${id}`;
  const practicePath = game.manifest.practice ? `${back}?bot` : undefined;
  return (
    <>
      <div hidden={isPractice}>{hasOverview.current && <Lazy load={overview} props={{ game, practicePath }} />}</div>
      {isPractice &&
        (game.manifest.live ? (
          <Lazy key="match" load={matchPractice} props={{ game, back }} />
        ) : (
          <Lazy load={practice} props={{ game, back, level: bot }} />
        ))}
    </>
  );
}
