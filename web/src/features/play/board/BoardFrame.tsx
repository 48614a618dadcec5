import "../play.css";
import { useSignal } from "@preact/signals";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { HostedGame } from "../../../../../protocol/api/hostedGames";
import type { GameSummary } from "../../../../../protocol/game/tableProtocol";
import { frameBoard, type Frame, type FramedBoard } from "../../../../../sdk/board/frame";
import type { Play, Position } from "../../../../../sdk/board/host";
import { language } from "../../../ui/settings";
import { t } from "../../../ui/language";
import { isMuted } from "./sound";
import { useKeyboardNeeded } from "./keyboard";

// The server's content security policy limits frames to this site and its files origin. This additional policy limits
// them to the path `/boards/`.
document.head.append(
  Object.assign(document.createElement("meta"), {
    httpEquiv: "content-security-policy",
    content: "frame-src *:*/boards/",
  }),
);

interface BoardFrameProps {
  /** CID of the game's board, the user interface that is loaded into the iframe. */
  readonly board: string;
  readonly position: Position | undefined;
  /** The position before `position`. It is sent first, in case the board has not displayed it yet. */
  readonly earlier?: Position | undefined;
  readonly play?: Play;
  /** True for a hidden board that plays its seat automatically, as a bot. */
  readonly isBot?: boolean;
  readonly onSummary?: (summary: GameSummary) => void;
}

/**
 * Renders a game's board in a sandboxed iframe. The frame is removed while the web app needs the keyboard. Afterwards,
 * the board is loaded again and receives the current position, which includes the seat's secret note.
 */
export function BoardFrame({ board, position, earlier, play, isBot = false, onSummary }: BoardFrameProps) {
  const [box, framed, latest] = [
    useRef<HTMLDivElement>(null),
    useRef<FramedBoard | undefined>(undefined),
    useRef({ play, onSummary }),
  ];
  const [hasEscaped, isLoaded, isPaused] = [useSignal(false), useSignal(false), useKeyboardNeeded()];
  latest.current = { play, onSummary };
  const muted = isBot || isMuted.value;
  useLayoutEffect(() => {
    if (isPaused !== false || hasEscaped.value) return undefined;
    framed.current?.close();
    const frame = Object.assign(document.createElement("iframe"), { title: t("Board") });
    framed.current = frameBoard(frame as Frame, {
      ...{ url: `/boards/${board}`, isBot, language: language() },
      play: async (move) => (latest.current.play === undefined ? "BUSY" : latest.current.play(move)),
      onSummary: (summary) => latest.current.onSummary?.(summary),
      onEscape: () => (hasEscaped.value = true),
    });
    frame.addEventListener("load", () => (isLoaded.value = true));
    box.current?.append(frame);
    // Keep the connection open, so that a move that the board has already sent still arrives.
    return () => frame.remove();
  }, [board, isPaused]);
  useLayoutEffect(() => () => framed.current?.close(), []);
  useLayoutEffect(() => {
    if (earlier !== undefined) framed.current?.show({ ...earlier, isMuted: muted });
  }, [board, isPaused, JSON.stringify(position)]);
  useLayoutEffect(() => {
    if (position !== undefined) framed.current?.show({ ...position, isMuted: muted });
  }, [board, isPaused, muted, JSON.stringify(position)]);
  return (
    <div class={isBot ? "bot" : "board"} ref={box} aria-hidden={isBot} inert={isBot}>
      {!isLoaded.value && !isPaused && !isBot && <p class="muted board-loading">{t("Loading…")}</p>}
      {isPaused && !isBot && <p class="muted">{t("The board is hidden so that it cannot read what you type.")}</p>}
      {hasEscaped.value && (
        <p class="problem" role="alert">
          {t("This game tried to navigate away and was closed.")}
        </p>
      )}
    </div>
  );
}

/** Phishing warning. It is outside the board's frame, so the board cannot cover it. */
export const BoardNotice = () => (
  <small>{t("Games run their developer’s code. Never enter your recovery phrase here.")}</small>
);

/** Shows `BoardNotice` unless the game is one of the site's own samples, which have a name as their path. */
export const ThirdPartyNotice = ({ game }: { readonly game: HostedGame }) =>
  game.path === `${game.id}` ? <BoardNotice /> : null;
