import type { ComponentChildren } from "preact";
import type { GameResult } from "../../../../../protocol/api/indexerApi";
import { ownAmong } from "../../../account/remembered";
import { useApi } from "../../../chain/queries";
import { t } from "../../../ui/language";
import { Skeleton } from "../../../ui/parts";
import { useGame } from "../../../chain/games";
import { signedSeat } from "../signedSeats";
import { Ending } from "./Ending";
import { onlineTable } from "./players";
import { Stage } from "./Stage";

/** Polling interval for a game result that has not been posted to layer 1 yet. */
const POSTED_MS = 8_000;

interface FinishedTableProps {
  /** The table's name as returned by `tableName`, or its leaf index. */
  readonly name: string;
  /** Rendered if the table has no result, in place of the general explanation. */
  readonly children?: ComponentChildren;
}

/** Shows the result of a finished table, which remains available permanently. */
export function FinishedTable({ name, children }: FinishedTableProps) {
  const { value, failure } = useApi<GameResult>(`/results/${name.includes("-") ? name : `${name}-0`}`, (found) =>
    found ? undefined : POSTED_MS,
  );
  if (value !== undefined) return <Result result={value} />;
  if (failure === undefined) return <Skeleton />;
  if (children !== undefined) return <>{children}</>;
  const { matchToken, stake } = signedSeat(name) ?? {};
  return (
    <section>
      <h1>{t("This game has ended.")}</h1>
      <p>{t("If it just ended, the result will appear here within a minute.")}</p>
      {matchToken && stake !== "0" && <p>{t("If the match had no result, your wager has been refunded.")}</p>}
      <a class="button primary" href="/">
        {t("Choose a game")}
      </a>
      <p>
        <a href={`/explorer/tables/${Number.parseInt(name)}`}>{t("View past results at this table")}</a>
      </p>
    </section>
  );
}

function Result({ result }: { readonly result: GameResult }) {
  const { gameId, seats, state, shares, sessionId } = result;
  const { value: game, failure } = useGame(gameId);
  if (game === undefined) return failure ? <a href={`/explorer/sessions/${sessionId}`}>{t("Replay")}</a> : <Skeleton />;
  const own = seats.indexOf(ownAmong(seats) ?? "");
  const seat = own < 0 ? undefined : own;
  const position = { seat: seat ?? null, seats: seats.length, state, note: null, shares, canPlay: false };
  return (
    <Stage
      {...onlineTable(game, seats, result)}
      seat={seat}
      position={position}
      record={sessionId}
      result={<Ending game={game} result={result} seat={seat} isPaid />}
    />
  );
}
