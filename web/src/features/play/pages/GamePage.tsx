import { useEffect, useRef } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { ServerError } from "../../../../../sdk/site/server";
import { formatError } from "../../../chain/errorMessages";
import { useNewestGame } from "../../../chain/games";
import { Lazy } from "../../../ui/Lazy";
import { NoSuchPage } from "../../../ui/NoSuchPage";
import { Pending } from "../../../ui/parts";

const overview = async () => (await import("./GameOverview")).GameOverview;
const practice = async () => (await import("../practice/Practice")).Practice;

/**
 * Page for a single game. With the `bot` parameter, it shows a full-screen game against a bot instead of the overview.
 * Each is loaded only when it is needed, so that a first game does not wait for the code that signs transactions.
 */
export function GamePage({ id }: { readonly id: string }) {
  const [query, { bot }] = [useNewestGame(id), useLocation().query];
  const game = query.value;
  const isPractice = bot !== undefined && game?.manifest.practice !== false;
  // Download the code while the game is being fetched. `Lazy` reports a failure.
  useEffect(() => void (isPractice ? practice() : overview()).catch(() => undefined), []);
  // The overview stays mounted during practice, so that a player can practice while waiting for an opponent.
  const hasOverview = useRef(false);
  hasOverview.current ||= !isPractice;
  if (query.failure === "UNKNOWN") return <NoSuchPage />;
  if (query.failure === "SAMPLES_ONLY") return <NoSuchPage title={formatError(new ServerError(query.failure))} />;
  if (game === undefined) return <Pending of={query} />;
  const back = `/play/${id}`;
  const practicePath = game.manifest.practice ? `${back}?bot` : undefined;
  return (
    <>
      <div hidden={isPractice}>{hasOverview.current && <Lazy load={overview} props={{ game, practicePath }} />}</div>
      {isPractice && <Lazy load={practice} props={{ game, back, level: bot }} />}
    </>
  );
}
