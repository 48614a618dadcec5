import { useEffect } from "preact/hooks";
import { includesBot } from "../../../../../protocol/api/bots";
import type { HostedGame } from "../../../../../protocol/api/hostedGames";
import type { GameResult } from "../../../../../protocol/api/indexerApi";
import { rematchOf, type WaitingPlayers } from "../../../../../protocol/api/lobby";
import { ask } from "../../../../../sdk/site/server";
import { money, readyNetwork, server } from "../../../chain/networkState";
import { SOON_MS, useCachedQuery } from "../../../chain/queries";
import { t } from "../../../ui/language";
import { Failure } from "../../../chain/useAction";
import { useArmed } from "../../../ui/useArmed";
import { useOffered } from "../../../chain/tableSettings";
import { joinedGame, tournamentOf } from "../tournament";
import { useQuests } from "../useQuests";
import { useSeeking } from "../useSeeking";
import { backPath } from "../tablePaths";
import { refreshRatings } from "./players";
import { ResultCard } from "./ResultCard";

/** How often to poll for the other players' rematch requests, and how long to keep polling. */
const REMATCH_MS = { every: 6_000, max: 180_000 } as const;
/** Maximum number of quests on the result card. The game's page lists all of them. */
const MAX_QUESTS = 2;

interface EndingProps {
  readonly game: HostedGame;
  readonly result: Pick<GameResult, "table" | "sessionId" | "seats" | "shares" | "stake" | "paid" | "moveSeconds">;
  readonly seat: number | undefined;
  readonly isPaid: boolean;
  /** True until a batch on layer 1 contains the result. */
  readonly isProvisional?: boolean;
  /** True if the game ended while this page was open. */
  readonly isFresh?: boolean;
  /** A reason to doubt the result. */
  readonly warning?: string | undefined;
}

/** The result card of an online game, with the payout, the rating change, the quest progress and a rematch. */
export function Ending(props: EndingProps) {
  const { game, result, seat, isProvisional, warning } = props;
  const rematch = (
    <div>
      {seat !== undefined && <Rematch {...props} />}
      <a class="button" href={backPath(game)}>
        {t("New game")}
      </a>
    </div>
  );
  return (
    <ResultCard rematch={rematch} shareUrl={`/table/${result.table}`}>
      <Failure problem={warning} />
      <small>
        {game.manifest.live && `${t("This site refereed the match.")} `}
        {isProvisional ? t("Provisional until it is on-chain. Keep this page open.") : t("This result is on-chain.")}
      </small>
      {result.stake !== "0" && <Payout {...props} />}
      {seat !== undefined && <Progress {...props} seat={seat} />}
    </ResultCard>
  );
}

function Payout({ result: { paid, stake }, seat, isPaid }: EndingProps) {
  const amounts = paid.map(BigInt);
  const received = amounts[seat ?? -1] ?? amounts.reduce((max, each) => (each > max ? each : max), 0n);
  const amount = money(received);
  const staked = money(BigInt(stake));
  const payment =
    seat === undefined
      ? t("The payout was {amount} on a wager of {staked}.", { amount, staked })
      : t("You wagered {staked} and received {amount}.", { amount, staked });
  return (
    <p class="result-row" key={isPaid}>
      <small>{isPaid ? payment : t("Paying out the pot…")}</small>
      {isPaid && seat !== undefined && <Change by={received - BigInt(stake)} format={money} />}
    </p>
  );
}

/** Shows a gain or a loss with its sign. */
const Change = ({ by, format }: { readonly by: bigint; readonly format: (size: bigint) => string }) => (
  <strong class={by > 0n ? "gain" : by < 0n ? "loss" : ""} translate={false}>
    {by < 0n ? `−${format(-by)}` : `+${format(by)}`}
  </strong>
);

type SeatedProps = EndingProps & { readonly seat: number };

function Progress(props: SeatedProps) {
  const { game, result, seat } = props;
  if (includesBot(readyNetwork(), result.seats)) {
    return <p class="muted">{t("Games against bots do not count toward ratings or quests.")}</p>;
  }
  return (
    <>
      <RatingChange {...props} />
      {game.manifest.items.length > 0 && <Quests game={game} owner={result.seats[seat]} />}
    </>
  );
}

/** Shows the progress of the quests whose rewards the player has not received yet. */
function Quests({ game, owner }: { readonly game: HostedGame; readonly owner: string | undefined }) {
  const open = useQuests(game, owner).quests.filter(({ isClaimed }) => !isClaimed);
  return open.slice(0, MAX_QUESTS).map(({ quest, reward: { name, picture }, isDone, counts, fraction }) => (
    <div key={quest.id} class="result-row">
      <img src={picture} alt="" />
      <div>
        <strong>{isDone ? t("Quest complete: {name}", { name }) : t("Quest: {name}", { name })}</strong>
        <small>{isDone ? t("The reward arrives once your games are finalized.") : counts}</small>
        {!isDone && <progress value={fraction} aria-hidden="true" />}
      </div>
    </div>
  ));
}

/** Shows the player's new rating. The indexer computes it as soon as the result is on-chain. */
function RatingChange({ result: { table, seats }, seat, isProvisional }: SeatedProps) {
  const isDue = !isProvisional;
  const path = `/api/results/${table}`;
  const read = async () => (isDue ? ask<GameResult>(server, path) : undefined);
  const indexed = useCachedQuery(`${path} ${isDue}`, read, {
    everyMs: (found) => (isDue && found === undefined ? SOON_MS : undefined),
  }).value;
  const rating = indexed?.ratings?.[seat];
  useEffect(() => rating && refreshRatings(seats), [rating?.after]);
  return (
    <p class="result-row">
      {t("Rating")}
      {rating === undefined ? (
        <small>{indexed ? t("This game was not rated") : t("Updates once the result is on-chain")}</small>
      ) : (
        <span>
          <strong>{rating.after}</strong> <Change by={BigInt(rating.after - rating.before)} format={String} />
        </span>
      )}
    </p>
  );
}

/** The button for a rematch, or for a tournament's next game. No game starts by itself, which would replace the result. */
function Rematch({ game, result: { table, seats, stake, moveSeconds }, isPaid, isFresh }: EndingProps) {
  const seeking = useSeeking(game);
  const isArmed = useArmed();
  const isLate = useArmed(REMATCH_MS.max);
  const offered = useOffered(game, seats.length);
  const settings = offered?.find((each) => each.stake === stake && each.moveSeconds === moveSeconds);
  const read = () => ask<WaitingPlayers[]>(server, `/lobby?room=${table}`);
  const isAsked = useCachedQuery(`rematch ${table}`, read, {
    everyMs: () => (isFresh && !isLate ? REMATCH_MS.every : undefined),
  }).value?.length;
  const item = BigInt(sessionStorage.getItem(`item ${game.id}`) ?? 0);
  const isInTournament = isFresh && stake === "0" && joinedGame.value === game.id && tournamentOf(game.id)?.isRunning;
  if (offered !== undefined && settings === undefined) return null;
  const ticket = settings && (isInTournament ? settings : rematchOf(settings, table, seats));
  const canSeek = ticket !== undefined && isPaid && isArmed && !seeking.isBusy;
  return (
    <>
      {seeking.stage === undefined ? (
        <button class="primary" disabled={!canSeek} onClick={() => ticket && seeking.seek(ticket, item)}>
          {isInTournament ? t("Next game") : isAsked ? t("Accept rematch") : t("Rematch")}
        </button>
      ) : (
        <button aria-busy onClick={seeking.cancel}>
          {t("Stop waiting")}
        </button>
      )}
      <Failure problem={seeking.problem} />
    </>
  );
}
