import { useEffect, useMemo, useRef } from "preact/hooks";
import { isSample, type GameWithRules } from "../../../../../protocol/api/hostedGames";
import { wordToHex } from "../../../../../protocol/hex";
import { tableName } from "../../../../../protocol/layer2/tableName";
import { paidOf } from "../../../../../protocol/layer2/transition/turns";
import type { Move } from "../../../../../sdk/board/host";
import type { L2Session } from "../../../../../sdk/layer2/sequencerApi";
import type { PlayerAccount } from "../../../../../sdk/site/playerAccount";
import { chainSeconds } from "../../../../../sdk/site/server";
import type { Table } from "../../../../../sdk/site/table/table";
import type { TableView } from "../../../../../sdk/site/table/tableView";
import { notifyOfTurns } from "../../../account/notifications";
import { playOnHere } from "../../../account/player";
import { ChatButton } from "../../friends/ChatButton";
import { isUnavailable, requireNetwork } from "../../../chain/networkState";
import { t } from "../../../ui/language";
import { timeText } from "../../../ui/text";
import { ActionForm, Failure } from "../../../chain/useAction";
import { useArmed } from "../../../ui/useArmed";
import { sound } from "../board/sound";
import { localize } from "../../../chain/games";
import { wagerText } from "../../../chain/tableSettings";
import { nameOf } from "../../../account/PlayerLink";
import { keepSeat, signedSeat } from "../signedSeats";
import { useTurnAlert } from "./attention";
import { mayBeAway } from "./away";
import { Clock, TurnNotice } from "./Clock";
import { Ending } from "./Ending";
import { FinishedTable } from "./FinishedTable";
import { Notice } from "./Notice";
import { onlineTable } from "./players";
import { Stage } from "./Stage";
import { useCounting } from "./useCounting";
import { useEndingCause } from "./cause/useEndingCause";
import { useResignation } from "./useResignation";
import { useTable } from "./useTable";
import { useWait } from "./useWait";
import { deadlineOf, secondsUntil, turnOf } from "./format";

/** How long a newly opened table ignores input. A tap during this time was probably meant for the previous screen. */
const GREETING_MS = 1_200;

export interface LiveTableProps {
  readonly game: GameWithRules;
  /** The game session as it was when the page opened. */
  readonly session: L2Session;
  /** Undefined for a spectator. */
  readonly playerAccount: PlayerAccount | undefined;
}

/** Returns the result of a session in the form that the indexer will report. */
export function resultOf(session: LiveTableProps["session"], shares: readonly number[], state: string) {
  const { opening, players, moveSeconds, stake, game } = session;
  return {
    table: tableName(session),
    sessionId: wordToHex(opening),
    seats: players.map(({ owner }) => owner),
    shares: [...shares],
    state,
    moveSeconds,
    stake: `${stake}`,
    paid: paidOf(stake, game.rakeBps, shares.map(BigInt)).map(String),
  };
}

/** Shows a live game table, from the first move until its result is posted on layer 1. */
export function LiveTable({ game, session: first, playerAccount }: LiveTableProps) {
  const { table, view, problem } = useTable(game, first, playerAccount);
  const { session = first, seat, position, due = [], phase } = view ?? {};
  const isArmed = useArmed(GREETING_MS) || playerAccount === undefined;
  const hasRun = useRef(false);
  const board = useMemo(() => (playerAccount ? boardOf(first, game) : game.manifest.board.cid), []);
  const owners = session.players.map(({ owner }) => owner);
  const { stake } = session;
  const deadline = deadlineOf(session);
  const uncounted = useCounting(game, first, seat);
  const deadlineMs = useMemo(() => Date.now() + 1_000 * secondsUntil(deadline), [deadline]);
  const clock = { seats: due, deadlineMs, moveSeconds: session.moveSeconds };
  const wait = useWait(session.deadline);
  const isHeld = position?.canPlay === true && mayBeAway(session, wait.seconds, chainSeconds(requireNetwork()));
  const resignation = useResignation(table, view);
  const mayPlay = isArmed && !isHeld && !resignation.isDue;
  const play = async (move: Move) => {
    if (table === undefined || !mayPlay) return "BUSY";
    wait.moved();
    return table.play(move);
  };
  const cause = useEndingCause(game, session, position?.shares ? position.state : undefined);
  hasRun.current ||= phase === "playing";
  useEffect(() => {
    if (playerAccount === undefined) return;
    sound("begin");
    void notifyOfTurns(playerAccount, first.index);
  }, []);
  useTurnAlert(isArmed && position?.canPlay === true && due.includes(seat ?? -1), localize(game.manifest).name);
  // A table that is already paid out still opens as a live one until its last batch is posted.
  if (phase === "gone") return <FinishedTable name={tableName(first)} />;
  const others = session.players
    .filter(({ account }) => account !== playerAccount?.account.index)
    .map(({ owner }) => nameOf(owner));
  const greeting = (
    <p class="greeting" role="status">
      <strong>{t("Playing against {names}", { names: others.join(", ") })}</strong>
      {stake === 0n ? t("Free") : t("{amount} each", { amount: wagerText(session) })}
    </p>
  );
  const result = position?.shares && resultOf(session, position.shares, position.state);
  const isPlaying = phase === "playing";
  const extra = (at: number) => (
    <>
      {at === seat && <ChatButton table={tableName(session)} owners={owners} />}
      {isPlaying && due.includes(at) && <Clock deadline={deadline} />}
    </>
  );
  const notices = (
    <>
      {view && isPlaying && !view.isElsewhere && <TurnNotice view={view} />}
      <Notice isProblem text={problem ?? resignation.problem} />
      {view && <Trouble view={view} table={table} />}
      {isHeld && due.includes(seat ?? -1) && (
        <button class="primary" onClick={wait.returned}>
          {t("Continue the game")}
        </button>
      )}
    </>
  );
  return (
    <Stage
      {...onlineTable(game, owners, session, extra)}
      seat={seat}
      board={board}
      due={isPlaying ? due : []}
      position={
        position && { ...position, canPlay: position.canPlay && mayPlay, ...(isPlaying && !result && { clock }) }
      }
      play={play}
      cover={!isArmed && greeting}
      status={
        resignation.status ??
        (isArmed && view && (isPlaying ? !view.isElsewhere && turnOf(view) : t("Waiting for the other players…")))
      }
      actions={resignation.button}
      notices={notices}
      record={wordToHex(session.opening)}
      result={
        result && (
          <Ending
            game={game}
            result={result}
            seat={seat}
            isPaid={view?.isPaid === true}
            isProvisional={view?.isProvisional !== false}
            isFresh={hasRun.current}
            cause={cause}
            warning={resignation.note ?? uncounted}
          />
        )
      }
    />
  );
}

/**
 * Returns the CID of the board to use for a table, and stores it so that it stays the same for the whole game. A table
 * with a wager uses the board that the site's operator has listed, if there is one. A sample game uses its current board.
 */
export function boardOf(session: L2Session, game: GameWithRules): string {
  const { manifest, listedBoard } = game;
  // A site serves only the sample boards of its current release, so a stored one would be missing after an upgrade.
  if (isSample(game)) return manifest.board.cid;
  const table = tableName(session);
  const { moveSeconds } = session;
  const seat = signedSeat(table) ?? { table, stake: `${session.stake}`, moveSeconds };
  const board = seat.board ?? (seat.stake === "0" ? undefined : listedBoard) ?? manifest.board.cid;
  if (signedSeat(table) !== undefined) keepSeat({ ...seat, board });
  return board;
}

/**
 * Shows a warning if the sequencer is unavailable or contradicts the posted batches, or if another device has taken
 * over the seat.
 */
function Trouble({ view, table }: { readonly view: TableView; readonly table: Table | undefined }) {
  const { unavailableSince, differs, isSending, forcing, delay, rejection, isElsewhere, phase, session } = view;
  return (
    <>
      {unavailableSince !== undefined && !isUnavailable.value && (
        <Notice
          isProblem
          text={t(
            "The game server has not responded since {time}. Keep this page open, so that it can send your moves again.",
            { time: timeText(unavailableSince / 1_000) },
          )}
        />
      )}
      {differs && (
        <Notice
          isProblem
          text={t(
            "The game server’s state of this table differs from the blockchain’s. This page is following the blockchain and sending your moves there.",
          )}
        />
      )}
      {isSending && forcing === undefined && (unavailableSince ?? delay ?? rejection) !== undefined && (
        <button onClick={() => table?.forceNow()}>{t("Send my move on-chain")}</button>
      )}
      {isElsewhere && phase === "playing" && session && (
        <ActionForm
          label={t("Continue on this device")}
          action={() => playOnHere(session).then(() => location.reload())}
        >
          <Failure problem={t("You continued this game on another device.")} />
        </ActionForm>
      )}
    </>
  );
}
