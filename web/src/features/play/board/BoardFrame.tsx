import "../play.css";
import { useSignal } from "@preact/signals";
import { useLayoutEffect, useRef } from "preact/hooks";
import { frameBoard, type Frame, type FramedBoard } from "../../../../../sdk/board/frame";
import type { Play, Position } from "../../../../../sdk/board/host";
import { language } from "../../../ui/settings";
import { t } from "../../../ui/language";

// The server's content security policy cannot restrict frames to a path, because the server does not know its public
// host name. This additional policy limits frames to `/boards/`.
document.head.append(
  Object.assign(document.createElement("meta"), {
    httpEquiv: "content-security-policy",
    content: `frame-src ${location.origin}/boards/`,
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
}

/** Renders a game's board in a sandboxed iframe. */
export function BoardFrame({ board, position, earlier, play, isBot = false }: BoardFrameProps) {
  const [box, framed, latest] = [
    useRef<HTMLDivElement>(null),
    useRef<FramedBoard | undefined>(undefined),
    useRef(play),
  ];
  const hasEscaped = useSignal(false);
  latest.current = play;
  useLayoutEffect(() => {
    const frame = Object.assign(document.createElement("iframe"), { title: t("Board") });
    framed.current = frameBoard(frame as Frame, {
      ...{ url: `/boards/${board}`, isBot, language: language() },
      play: async (move) => (latest.current === undefined ? "BUSY" : latest.current(move)),
      onEscape: () => (hasEscaped.value = true),
    });
    box.current?.append(frame);
    return framed.current.close;
  }, [board]);
  useLayoutEffect(() => {
    for (const each of [earlier, position]) if (each !== undefined) framed.current?.show(each);
  }, [board, JSON.stringify(position)]);
  return (
    <div class={isBot ? "bot" : "board"} ref={box} aria-hidden={isBot} inert={isBot}>
      {hasEscaped.value && (
        <p class="problem" role="alert">
          {t("This game tried to navigate away and was closed.")}
        </p>
      )}
    </div>
  );
}

/** Phishing warning that is displayed below every board that accepts input. */
export const BoardNotice = () => (
  <small>{t("Games run their developer’s code. Never enter your recovery phrase here.")}</small>
);
