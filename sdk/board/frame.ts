import type { TableMessage } from "../../protocol/game/tableProtocol";
import type { Port } from "./connect";
import { BoardHost, type Play, type Position } from "./host";

/** The part of an `<iframe>` that is used here. */
export interface Frame {
  src: string;
  readonly contentWindow: { postMessage(message: string, origin: string, transfer: never[]): void } | null;
  setAttribute(name: string, value: string): void;
  addEventListener(type: "load", listener: () => void): void;
  remove(): void;
}

export interface FrameOptions extends Pick<TableMessage, "isProgram" | "language"> {
  /** URL of the board, which must be served with `BOARD_HEADERS`. */
  readonly url: string;
  readonly play: Play;
  /** Called after the frame was removed because the board has loaded another page. */
  readonly onEscape?: () => void;
}

export interface FramedBoard {
  show(position: Position): void;
  close(): void;
}

/** Loads a board into a sandboxed frame, and gives it one `MessagePort`. Add the frame to the page afterwards. */
export function frameBoard(frame: Frame, { url, play, onEscape, isProgram, language }: FrameOptions): FramedBoard {
  const { port1, port2 } = new MessageChannel();
  const host = new BoardHost((message) => port1.postMessage(message), play, { isProgram, language });
  (port1 as unknown as Port).onmessage = ({ data }: { readonly data: unknown }) => void host.receive(data);
  const close = (): void => {
    port1.close();
    frame.remove();
  };
  // The last two, so that a board which loads late can tell what the last move has changed.
  let [loads, early] = [0, [] as readonly Position[]];
  frame.addEventListener("load", () => {
    if (++loads > 1) {
      close();
      return onEscape?.();
    }
    frame.contentWindow?.postMessage("table", "*", [port2 as never]);
    for (const each of early) host.show(each === early.at(-1) ? each : { ...each, canPlay: false });
  });
  frame.setAttribute("sandbox", "allow-scripts");
  frame.src = url;
  return {
    close,
    show: (position) => (loads === 0 ? void (early = [...early.slice(-1), position]) : host.show(position)),
  };
}
