import { useEffect } from "preact/hooks";
import type { HostedGame } from "../../../../../protocol/api/hostedGames";
import type { GameResult } from "../../../../../protocol/api/indexerApi";
import { rematchOf, type WaitingPlayers } from "../../../../../protocol/api/lobby";
import { ask } from "../../../../../sdk/site/server";
import { money, server } from "../../../chain/networkState";
import { useCachedQuery } from "../../../chain/queries";
import { t } from "../../../ui/language";
import { Failure } from "../../../chain/useAction";
import { useArmed } from "../../../ui/useArmed";
import { useOffered } from "../../../chain/tableSettings";
import { joinedGame, tournamentOf } from "../tournament";
import { useSeeking } from "../useSeeking";
import { nameOf } from "../../../account/PlayerLink";
import { backPath } from "../tablePaths";
import { sound } from "./attention";
import { placeOf } from "./format";

/** How often to poll for the other players' rematch requests, and how long to keep polling. */
const REMATCH_MS = { every: 6_000, max: 180_000 } as const;
/** How long a tournament player sees a game's result before being matched again. */
const RESULT_MS = 4_000;

interface EndingProps {
  readonly game: HostedGame;
  readonly result: Pick<GameResult, "table" | "sessionId" | "seats" | "shares" | "stake" | "paid" | "moveSeconds">;
  readonly seat: number | undefined;
  readonly isPaid: boolean;
  /** True until a batch on layer 1 contains the result. */
  readonly isProvisional?: boolean;
  /** True if the game ended while this page was open. */
  readonly isFresh?: boolean;
}

/** Shows a game's result and payout, with buttons for a rematch, a new game and the replay. */
export function Ending({ game, result, seat, isPaid, isProvisional, isFresh = false }: EndingProps) {
  const { shares, seats, paid, stake, sessionId } = result;
  const place = seat === undefined ? undefined : placeOf(shares, seat);
  useEffect(() => void (isFresh && place && sound(place === "lost" ? "lost" : "won")), []);
  const winner = seats.findIndex((_, at) => placeOf(shares, at) === "won");
  const title =
    place === "won"
      ? t("You won.")
      : winner < 0 && place !== "lost"
        ? t("Draw.")
        : winner < 0
          ? t("You lost.")
          : t("{name} won.", { name: nameOf(seats[winner] ?? "") });
  const [amount, staked] = [money(BigInt(paid[seat ?? Math.max(winner, 0)] ?? 0)), money(BigInt(stake))];
  const payment =
    seat === undefined
      ? t("The payout was {amount} on a wager of {staked}.", { amount, staked })
      : t("You wagered {staked} and received {amount}.", { amount, staked });
  return (
    <section class="ending" role="status">
      <h2>{title}</h2>
      <p class="muted">
        {isProvisional ? t("Provisional until it is on-chain. Keep this page open.") : t("This result is on-chain.")}
      </p>
      {stake !== "0" && <p key={isPaid}>{isPaid ? payment : t("Paying out the pot…")}</p>}
      <div class="actions">
        {seat !== undefined && isPaid && <Rematch game={game} result={result} isFresh={isFresh} />}
        <a class="button" href={backPath(game)}>
          {t("New game")}
        </a>
        <a class="button" href={`/explorer/sessions/${sessionId}`}>
          {t("Replay")}
        </a>
      </div>
    </section>
  );
}

function Rematch({
  game,
  result: { table, seats, stake, moveSeconds },
  isFresh,
}: Pick<EndingProps, "game" | "result" | "isFresh">) {
  const [seeking, isArmed, isLate] = [useSeeking(), useArmed(), useArmed(REMATCH_MS.max)];
  const settings = useOffered(game, seats.length)?.find(
    (each) => each.stake === stake && each.moveSeconds === moveSeconds,
  );
  const read = () => ask<WaitingPlayers[]>(server, `/lobby?room=${table}`);
  const isAsked = useCachedQuery(`rematch ${table}`, read, {
    everyMs: () => (isFresh && !isLate ? REMATCH_MS.every : undefined),
  }).value?.length;
  const item = BigInt(sessionStorage.getItem(`item ${game.id}`) ?? 0);
  const isInTournament = isFresh && stake === "0" && joinedGame.value === game.id && tournamentOf(game.id)?.isRunning;
  const goesOn = useArmed(RESULT_MS) && isInTournament && settings !== undefined;
  useEffect(() => void (goesOn && seeking.seek(settings, item)), [goesOn]);
  if (settings === undefined) return null;
  if (isInTournament) {
    const leave = (): void => {
      joinedGame.value = undefined;
      seeking.cancel();
    };
    return (
      <>
        <button aria-busy onClick={leave}>
          {t("Leave tournament")}
        </button>
        <Failure problem={seeking.problem} />
      </>
    );
  }
  const ticket = rematchOf(settings, table, seats);
  return (
    <>
      {seeking.stage === undefined ? (
        <button class="primary" disabled={!isArmed || seeking.isBusy} onClick={() => seeking.seek(ticket, item)}>
          {isAsked ? t("Accept rematch") : t("Rematch")}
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
