import { useEffect, useLayoutEffect } from "preact/hooks";
import { botLevelOf } from "../../../../../protocol/api/bots";
import { firstIdOf, type GameWithRules } from "../../../../../protocol/api/hostedGames";
import { MAX_STANDINGS, type GameResult } from "../../../../../protocol/api/indexerApi";
import { whyUncounted } from "../../../../../protocol/progress/countedGames";
import { isQuestWin } from "../../../../../protocol/progress/questProgress";
import { DAILY_GAMES } from "../../../../../protocol/progress/standings";
import { ask } from "../../../../../sdk/site/server";
import { readyNetwork, server } from "../../../chain/networkState";
import { SOON_MS, useCachedQuery } from "../../../chain/queries";
import { t } from "../../../ui/language";
import { BotRecordRow } from "../progress/BotRecordViews";
import { recentGames, type RecentGame } from "../progress/recentGames";
import { expectedRatings, indexedRatings, type ReadApi } from "../progress/expectedRatings";
import { ratingText } from "../progress/ratings";
import { useBotRecording } from "../progress/useBotRecording";
import { useQuests } from "../useQuests";
import { Change } from "./Change";
import { GuestResult, hasGuest } from "./guests";
import { placeOf } from "./place";
import { refreshRatings } from "./players";

/** Maximum number of quests on the result card. The game's page lists all of them. */
const MAX_QUESTS = 2;

interface ProgressProps {
  readonly game: GameWithRules;
  readonly result: Pick<GameResult, "table" | "sessionId" | "seats" | "shares" | "stake" | "state">;
  readonly seat: number;
  /** True until a batch on layer 1 contains the result. */
  readonly isPending: boolean;
  /** True if the game ended while this page was open. */
  readonly isFresh: boolean;
}

const readApi: ReadApi = (path) => ask(server, `/api${path}`);

/** The rows of an online game's result card that show what the player has gained apart from money. */
export function Progress(props: ProgressProps) {
  const reason = whyUncounted(readyNetwork(), props.result.seats, hasGuest(props.result));
  if (reason === "bot") return <BotProgress {...props} />;
  if (reason === "guest") return <GuestProgress {...props} />;
  if (reason !== undefined) {
    return (
      <p class="muted">
        {t("This game does not count toward ratings or quests, because one player had several seats.")}
      </p>
    );
  }
  return <CountedProgress {...props} />;
}

function GuestProgress({ result: { table, seats }, seat }: ProgressProps) {
  // The game is among the recent ones if it ended before the guest was recognized.
  useLayoutEffect(() => {
    recentGames.value = recentGames.peek().filter((each) => each.table !== table);
  }, []);
  return <GuestResult owner={seats[seat] ?? ""} />;
}

function BotProgress({ game, result: { table, seats, shares }, seat, isFresh }: ProgressProps) {
  const level = seats.map((owner) => botLevelOf(readyNetwork(), owner)).find(Boolean);
  useBotRecording(game, isFresh ? { table, level, hasWon: placeOf(shares, seat) === "won" } : undefined);
  return (
    <>
      <BotRecordRow game={game} />
      <small>{t("Games against bots do not count toward ratings or quests.")}</small>
    </>
  );
}

function CountedProgress(props: ProgressProps) {
  const { game, result, seat, isPending } = props;
  useLayoutEffect(() => {
    if (isPending) rememberEnding(props);
  }, [result.state]);
  return (
    <>
      <RatingChange {...props} />
      {game.manifest.items.length > 0 && <Quests game={game} owner={result.seats[seat]} />}
    </>
  );
}

/** Adds a game to `recentGames`, or replaces its entry if the sequencer has lost the first ending. */
function rememberEnding({ game, result, seat }: ProgressProps): void {
  const { table, sessionId, seats, shares, state } = result;
  const remember = (achievements: string): void => {
    const hasWon = isQuestWin(shares, seat);
    const ended: RecentGame = {
      gameId: firstIdOf(game),
      table,
      sessionId,
      seats,
      shares,
      owner: seats[seat],
      hasWon,
      achievements,
    };
    const games = recentGames.peek();
    const at = games.findIndex((each) => each.table === table);
    recentGames.value = at < 0 ? [...games, ended].slice(-MAX_STANDINGS.tables) : games.with(at, ended);
  };
  remember("0");
  if (game.manifest.achievements.length === 0) return;
  // If this fails, the achievements appear once the sponsor has counted the game.
  import("../progress/achievementsIn")
    .then(({ achievementsIn }) => achievementsIn(game, state, seat))
    .then(remember, () => undefined);
}

/** Shows the player's expected rating, and then the one that the indexer has stored with the result. */
function RatingChange({ game, result, seat, isPending }: ProgressProps) {
  const { table, seats, shares } = result;
  const read = () =>
    isPending
      ? expectedRatings(readApi, { ...result, gameId: firstIdOf(game) }, recentGames.peek())
      : indexedRatings(readApi, table);
  const changes = useCachedQuery(`ratings ${table} ${shares} ${isPending}`, read, {
    keepsLast: true,
    everyMs: (found) => (found === undefined ? SOON_MS : undefined),
  }).value;
  const rating = changes?.ratings?.[seat];
  const isIndexed = changes?.isPending === false;
  useEffect(() => void (isIndexed && refreshRatings(seats)), [isIndexed]);
  const state = isIndexed ? t("On-chain") : t("Pending");
  return (
    <div class="result-row rating-row">
      <div>
        <strong>{rating?.isProvisional ? t("Provisional rating") : t("Rating")}</strong>
        <small>
          {changes && !rating
            ? t("Not rated: only {count} games a day with the same opponent count", { count: DAILY_GAMES })
            : state}
        </small>
      </div>
      {rating && (
        <span>
          <strong>{ratingText(rating.after, rating.isProvisional)}</strong>{" "}
          <Change by={BigInt(rating.after - rating.before)} format={String} />
        </span>
      )}
    </div>
  );
}

/** Shows the progress of the quests whose rewards the player has not received yet. */
function Quests({ game, owner }: { readonly game: GameWithRules; readonly owner: string | undefined }) {
  const { quests, hasProgress } = useQuests(game, owner);
  // Without the sponsor's response, the counts would be zero, as if the game had not counted.
  const open = hasProgress ? quests.filter(({ isClaimed }) => !isClaimed) : [];
  return open.slice(0, MAX_QUESTS).map(({ quest, reward: { name, picture }, isDone, isPending, counts, fraction }) => {
    const isEarned = isDone && !isPending;
    return (
      <div key={quest.id} class="result-row quest-row">
        <img src={picture} alt="" />
        <div key={isEarned}>
          <strong>{isDone ? t("Quest complete: {name}", { name }) : t("Quest: {name}", { name })}</strong>
          <small>{isEarned ? t("The reward arrives once your games are finalized.") : counts}</small>
          {!isEarned && <progress value={fraction} aria-hidden="true" />}
        </div>
      </div>
    );
  });
}
