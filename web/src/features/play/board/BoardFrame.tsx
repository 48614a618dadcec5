import "../play.css";
import { useSignal } from "@preact/signals";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { HostedGame } from "../../../../../protocol/api/hostedGames";
import type { GameSummary } from "../../../../../protocol/game/tableProtocol";
import { frameBoard, type Frame, type FramedBoard } from "../../../../../sdk/board/frame";
import type { Play, Position } from "../../../../../sdk/board/host";
import { language } from "../../../ui/settings";
import { t } from "../../../ui/language";
import { Lazy } from "../../../ui/Lazy";
import type { BoardFeed } from "./boardFeed";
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

const downloadProgress = async () => (await import("./LargeBoard")).DownloadProgress;

/** Repeats `isRoot`, because importing its module would lengthen the preload lists in the home page's script. */
const isLarge = (cid: string): boolean => cid.startsWith("bafybei");

interface BoardFrameProps {
  /** CID of the game's board, the user interface that is loaded into the iframe. */
  readonly board: string;
  readonly position?: Position | undefined;
  /** In a real-time match, the source of the board's worlds and the receiver of its inputs. It replaces `position`. */
  readonly feed?: BoardFeed | undefined;
  /** True until the player has finished a game of this kind on this device. */
  readonly isFirstGame?: boolean;
  /** The position before `position`. It is sent first, in case the board has not displayed it yet. */
  readonly earlier?: Position | undefined;
  /** All positions before `position`, for a board that keeps a scorecard. Those that it has missed are sent first. */
  readonly past?: readonly Position[] | undefined;
  /** Each seat's name. */
  readonly names?: readonly string[];
  readonly play?: Play;
  /** True for a hidden board that plays its seat automatically, as a bot. */
  readonly isBot?: boolean;
  readonly onSummary?: (summary: GameSummary) => void;
}

/**
 * Renders a game's board in a sandboxed iframe. The frame is removed while the web app needs the keyboard. Afterwards,
 * the board is loaded again and receives the current position, which includes the seat's secret note.
 */
export function BoardFrame(props: BoardFrameProps) {
  const { board, position, earlier, past = [], feed, names, play, isBot = false, isFirstGame, onSummary } = props;
  const extras = {
    isMuted: isBot || isMuted.value,
    ...(names && { names }),
    ...(isFirstGame !== undefined && { isFirstGame }),
  };
  const box = useRef<HTMLDivElement>(null);
  const framed = useRef<FramedBoard | undefined>(undefined);
  const latest = useRef({ play, onSummary, extras });
  const hasEscaped = useSignal(false);
  const isLoaded = useSignal(false);
  /** The number of `past` positions that the loaded board has received. */
  const sent = useRef(0);
  const isPaused = useKeyboardNeeded();
  latest.current = { play, onSummary, extras };
  const downloaded = useSignal<{ readonly cid: string; readonly html: Blob } | undefined>(undefined);
  const html = downloaded.value?.cid === board ? downloaded.value.html : undefined;
  // The board of a real-time match is in memory before the match is found, so that it loads without a download.
  const isDownloading = (isLarge(board) || feed !== undefined) && html === undefined;
  const canLoad = isPaused === false && !isDownloading;
  useLayoutEffect(() => {
    if (!canLoad || hasEscaped.value) return undefined;
    framed.current?.close();
    isLoaded.value = false;
    sent.current = 0;
    const frame = Object.assign(document.createElement("iframe"), { title: t("Board") });
    framed.current = frameBoard(frame as Frame, {
      url: `/boards/${board}${html ? "?loader" : ""}`,
      html,
      isBot,
      language: language(),
      play: async (move) => (latest.current.play === undefined ? "BUSY" : latest.current.play(move)),
      onSummary: (summary) => latest.current.onSummary?.(summary),
      onLoad: () => {
        isLoaded.value = true;
        feed?.attach((world) => framed.current?.show({ ...world, ...latest.current.extras }));
      },
      onInput: (value) => feed?.onInput(value),
      onEscape: () => {
        hasEscaped.value = true;
      },
    });
    box.current?.append(frame);
    // Keep the connection open, so that a move that the board has already sent still arrives.
    return () => frame.remove();
  }, [board, canLoad]);
  useLayoutEffect(() => () => framed.current?.close(), []);
  // A frame that is still loading keeps only the last two positions.
  const due = isLoaded.value ? past.length : 0;
  useLayoutEffect(() => {
    for (const missed of past.slice(sent.current, due)) framed.current?.show({ ...missed, ...extras });
    sent.current = Math.max(sent.current, due);
  }, [due]);
  useLayoutEffect(() => {
    if (earlier !== undefined) framed.current?.show({ ...earlier, ...extras });
  }, [board, canLoad, JSON.stringify(position)]);
  useLayoutEffect(() => {
    const shown = feed?.position ?? position;
    if (shown !== undefined) framed.current?.show({ ...shown, ...extras });
  }, [board, canLoad, due, JSON.stringify([position, extras])]);
  return (
    <div class={isBot ? "bot" : "board"} ref={box} aria-hidden={isBot} inert={isBot}>
      {isDownloading && (
        <div hidden={isBot}>
          <Lazy load={downloadProgress} props={{ cid: board, downloaded }} />
        </div>
      )}
      {!isLoaded.value && !isDownloading && !isPaused && !isBot && <p class="muted board-loading">{t("Loading…")}</p>}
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
