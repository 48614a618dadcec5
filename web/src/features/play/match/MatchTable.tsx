import { useMemo, useRef } from "preact/hooks";
import { tableName } from "../../../../../protocol/layer2/tableName";
import type { L2Session } from "../../../../../sdk/layer2/sequencerApi";
import { seatOf } from "../../../../../sdk/site/playerAccount";
import { ownAmong } from "../../../account/remembered";
import { t } from "../../../ui/language";
import { timeText } from "../../../ui/text";
import { ChatButton } from "../../friends/ChatButton";
import { signedSeat } from "../signedSeats";
import { Ending } from "../table/Ending";
import { FinishedTable } from "../table/FinishedTable";
import { deadlineOf, secondsUntil } from "../table/format";
import { boardOf, resultOf, type LiveTableProps } from "../table/LiveTable";
import { Notice } from "../table/Notice";
import { onlineTable } from "../table/players";
import { Stage } from "../table/Stage";
import { useTable } from "../table/useTable";
import { backPath } from "../tablePaths";
import { noticeOf, statusOf, warningOf, type Unsettled } from "./matchTexts";
import { NoticeCover } from "./NoticeCover";
import { useBoardControls } from "./useBoardControls";
import { useOnlineMatch } from "./useOnlineMatch";

/** Formats the time at which a table without a verdict is refunded, by this device's clock. */
function refundTimeOf(session: L2Session): string {
  const deadline = session.phase === "waiting" ? session.startBy : deadlineOf(session);
  return timeText(Date.now() / 1_000 + secondsUntil(deadline));
}

/**
 * Shows the table of a real-time match until its result is posted on layer 1. Only a player whose browser has the match
 * token gets a board. Anyone else sees the players, and then the result.
 */
export function MatchTable({ game, session: first, playerAccount }: LiveTableProps) {
  const name = tableName(first);
  const token = useMemo(() => playerAccount && signedSeat(name)?.matchToken, []);
  const board = useMemo(() => boardOf(first, game), []);
  const { table, view, problem: tableProblem } = useTable(game, first, playerAccount);
  const { session = first, position, phase, isSending = false } = view ?? {};
  const seat = view?.seat ?? seatOf(session, ownAmong(session.players.map(({ owner }) => owner)))?.player;
  const { match, state, problem, postError } = useOnlineMatch({ game, token, session, seat, table });
  const result = position?.shares && resultOf(session, position.shares, position.state);
  const hasWager = session.stake > 0n;
  const time = refundTimeOf(session);
  const unsettled: Unsettled = { match: state, isSeated: seat !== undefined, hasWager, time, isSending, postError };
  const notice = result ? undefined : noticeOf(unsettled);
  useBoardControls(match?.feed, !result && notice?.action === undefined && phase !== "gone");
  const wasOpen = useRef(false);
  wasOpen.current ||= view?.session !== undefined && !result && phase !== "gone";
  const leave = (
    <a class="button primary" href={backPath(game)}>
      {t("New game")}
    </a>
  );

  if (phase === "gone" && (result || !wasOpen.current)) return <FinishedTable name={name} />;
  if (phase === "gone") {
    return (
      <FinishedTable name={name}>
        <section>
          <h1>{t("The match ended without a result")}</h1>
          <p role="status">{hasWager ? t("All wagers were refunded.") : t("Nobody won, and no rating changed.")}</p>
          {leave}
        </section>
      </FinishedTable>
    );
  }

  const owners = session.players.map(({ owner }) => owner);
  // A text field removes the board, so the chat is offered only after the match.
  const chat = (at: number) => result && at === seat && <ChatButton table={name} owners={owners} />;
  const actions = {
    leave,
    reload: (
      <button class="primary" onClick={() => location.reload()}>
        {t("Reload")}
      </button>
    ),
    reconnect: (
      <button class="primary" onClick={() => match?.reconnect()}>
        {t("Play in this tab")}
      </button>
    ),
  };
  return (
    <Stage
      {...onlineTable(game, owners, session, chat)}
      seat={seat}
      board={board}
      feed={match?.feed}
      position={position}
      cover={notice && <NoticeCover {...notice}>{notice.action && actions[notice.action]}</NoticeCover>}
      status={!notice && statusOf(unsettled, view?.unavailableSince !== undefined)}
      result={
        result && (
          <Ending
            game={game}
            result={result}
            seat={seat}
            isPaid={view?.isPaid === true}
            isProvisional={view?.isProvisional !== false}
            isFresh={wasOpen.current}
            warning={warningOf(state, result.shares)}
          />
        )
      }
      notices={<Notice isProblem text={problem ?? tableProblem} />}
    />
  );
}
