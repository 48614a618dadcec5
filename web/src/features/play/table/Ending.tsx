import type { GameWithRules } from "../../../../../protocol/api/hostedGames";
import type { GameResult, IndexedEvent, Page } from "../../../../../protocol/api/indexerApi";
import { rematchOf, type WaitingPlayers } from "../../../../../protocol/api/lobby";
import { ask } from "../../../../../sdk/site/server";
import { playerName } from "../../../account/knownNames";
import { playerAddress } from "../../../account/remembered";
import { money, server } from "../../../chain/networkState";
import { useCachedQuery } from "../../../chain/queries";
import { t } from "../../../ui/language";
import { Failure } from "../../../chain/useAction";
import { useArmed } from "../../../ui/useArmed";
import { useOffered } from "../../../chain/tableSettings";
import { joinedGame, tournamentOf } from "../tournament";
import { useSeeking } from "../useSeeking";
import { backPath } from "../tablePaths";
import { Change } from "./Change";
import { Progress } from "./Progress";
import { ResultCard } from "./ResultCard";
import { causeIn, type EndingCause } from "./cause/endingCause";
import { placeOf } from "./place";

/** How often and how long to poll for the other players' rematch requests, and when one's own counts as unanswered. */
const REMATCH_MS = { every: 6_000, max: 180_000, unanswered: 20_000 } as const;
/** A session's last move or timeout is among this many of its newest events. */
const LAST_EVENTS = 4;

interface EndingProps {
  readonly game: GameWithRules;
  readonly result: Omit<GameResult, "gameId" | "time" | "asset">;
  readonly seat: number | undefined;
  readonly isPaid: boolean;
  /** True until a batch on layer 1 contains the result. */
  readonly isProvisional?: boolean;
  /** True if the game ended while this page was open. */
  readonly isFresh?: boolean;
  /** How the game ended, if the page saw it. */
  readonly cause?: EndingCause | undefined;
  /** A reason to doubt the result. */
  readonly warning?: string | undefined;
}

/** The result card of an online game, with the payout, the rating change, the quest progress and a rematch. */
export function Ending(props: EndingProps) {
  const { game, result, seat, isPaid, isProvisional, isFresh = false, warning } = props;
  // The player's own last move ends the game on screen before the table is over and sets `isProvisional`.
  const isPending = isProvisional === true || !isPaid;
  const referee = game.manifest.live ? `${t("This site refereed the match.")} ` : "";
  const pending = t("Pending until it is on-chain. Keep this page open.");
  // A guest who has signed up plays under another address, which the opponents' rematch would not invite.
  const mayRematch = seat !== undefined && result.seats[seat] === playerAddress();
  const rematch = (
    <div>
      {mayRematch && <Rematch {...props} />}
      <a class="button" href={backPath(game)}>
        {t("New game")}
      </a>
    </div>
  );
  return (
    <ResultCard rematch={rematch} shareUrl={`/table/${result.table}`}>
      {!game.manifest.live && <Cause {...props} />}
      <Failure problem={warning} />
      <Either isFirst={isPending} texts={[referee + pending, referee + t("This result is on-chain.")]} />
      {result.stake !== "0" && <Payout {...props} />}
      {seat !== undefined && (
        <Progress game={game} result={result} seat={seat} isPending={isPending} isFresh={isFresh} />
      )}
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
    <p class="result-row">
      <Either isFirst={isPaid} texts={[payment, t("Paying out the pot…")]} />
      {seat !== undefined && <Change by={received - BigInt(stake)} format={money} />}
    </p>
  );
}

/** Shows one of two texts in the space of the longer one, so that switching between them moves nothing. */
const Either = ({ isFirst, texts }: { readonly isFirst: boolean; readonly texts: readonly [string, string] }) => (
  <small class="either">
    <span aria-hidden={!isFirst}>{texts[0]}</span>
    <span aria-hidden={isFirst}>{texts[1]}</span>
  </small>
);

/** The button for a rematch, or for a tournament's next game. No game starts by itself, which would replace the result. */
function Rematch({ game, result: { table, seats, stake, moveSeconds }, isPaid, isFresh }: EndingProps) {
  const seeking = useSeeking(game);
  const isArmed = useArmed();
  const isLate = useArmed(REMATCH_MS.max);
  const offered = useOffered(game, seats.length);
  const settings = offered?.find((each) => each.stake === stake && each.moveSeconds === moveSeconds);
  const read = () => ask<WaitingPlayers[]>(server, `/lobby?room=${table}`);
  const isAsked = useCachedQuery(`rematch ${table}`, read, {
    everyMs: () => (isLate ? undefined : REMATCH_MS.every),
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
      {seeking.stage === "waiting" && !isInTournament && <Unanswered />}
      <Failure problem={seeking.problem} />
    </>
  );
}

/** Tells the sender of a rematch that the others may not see it, because only the page of the result shows it. */
const Unanswered = () =>
  useArmed(REMATCH_MS.unanswered) ? (
    <small role="status">{t("No answer yet. The other players may have left.")}</small>
  ) : null;

/** Says that a game ended by a resignation or a missed deadline. */
function Cause({ result: { sessionId, seats, shares }, seat, cause }: EndingProps) {
  const read = () => ask<Page<IndexedEvent>>(server, `/api/events?subject=session:${sessionId}&limit=${LAST_EVENTS}`);
  const events = useCachedQuery(`last events ${sessionId}`, read, { topics: [sessionId] }).value?.rows ?? [];
  const isComplete = events.some(({ args }) => args.finished !== undefined);
  const found = cause ?? (isComplete ? causeIn(events) : undefined);
  if (found === "timeout") return <p>{t("A player ran out of time.")}</p>;
  if (found === undefined || placeOf(shares, found.resigned) !== "lost") return null;
  const name = playerName(seats[found.resigned] ?? "");
  return <p>{found.resigned === seat ? t("You have resigned.") : t("{name} resigned.", { name })}</p>;
}
