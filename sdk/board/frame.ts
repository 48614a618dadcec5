import type { Port } from "./connect";
import { BoardHost, type HostOptions, type Play, type Position } from "./host";

/** The part of an `<iframe>` that is used here. */
export interface Frame {
  src: string;
  readonly contentWindow: { postMessage(message: unknown, origin: string, transfer: never[]): void } | null;
  setAttribute(name: string, value: string): void;
  addEventListener(type: "load", listener: () => void): void;
  remove(): void;
}

/** Options of `frameBoard`. */
export interface FrameOptions extends HostOptions {
  /**
   * The URL of the board. It must be served with the HTTP headers of `boardHeaders`, which complete the sandbox. Serve
   * an untrusted board from another registrable domain than the page, or it can freeze the page in Firefox.
   */
  readonly url: string;
  /** The board's HTML, if the page has downloaded it. `url` must then be a site's `/boards/<cid>?loader`. */
  readonly html?: Blob | undefined;
  /** Called when the board has loaded. */
  readonly onLoad?: () => void;
  /** Handles the board's moves, for example by passing them to `Table.play` or `LocalTable.play`. */
  readonly play: Play;
  /** Called after the frame has been removed because the board navigated to another page. */
  readonly onEscape?: () => void;
}

/** The host's handle for a board in an iframe. */
export interface FramedBoard {
  /** Sends a position to the board. Until the frame has loaded, the latest two positions are buffered. */
  show(position: Position): void;
  /** Closes the connection and removes the frame from the page. */
  close(): void;
}

/**
 * Loads an untrusted board into a sandboxed iframe and connects to it through a `MessagePort`. If the board navigates
 * to another page, the frame is removed. A board can take the keyboard focus at any time, so close it while the page
 * shows a text field.
 *
 * @param frame A new iframe element. Add it to the document only after this call.
 * @example
 * ```ts
 * const frame = document.createElement("iframe");
 * const board = frameBoard(frame, { url, play: (move) => table.play(move), isBot: false, language: "en" });
 * document.body.append(frame);
 * board.show(position);
 * ```
 */
export function frameBoard(frame: Frame, { url, html, play, onLoad, onEscape, ...options }: FrameOptions): FramedBoard {
  const { port1, port2 } = new MessageChannel();
  const host = new BoardHost((message) => port1.postMessage(message), play, options);
  (port1 as unknown as Port).onmessage = ({ data }: { readonly data: unknown }) => void host.receive(data);
  const close = (): void => {
    port1.close();
    frame.remove();
  };
  // Buffer the last two positions, so that a board that loads late can tell what the last move changed.
  let loads = html ? -1 : 0;
  let early = [] as readonly Position[];
  frame.addEventListener("load", () => {
    // The loader replaces its document with the HTML, which causes one more load event.
    if (++loads === 0) return frame.contentWindow?.postMessage(html, "*", []);
    if (loads > 1) {
      close();
      return onEscape?.();
    }
    frame.contentWindow?.postMessage("table", "*", [port2 as never]);
    for (const each of early) host.show(each === early.at(-1) ? each : { ...each, canPlay: false });
    onLoad?.();
  });
  frame.setAttribute("sandbox", "allow-scripts");
  frame.src = url;
  return {
    close,
    show: (position) => {
      if (loads < 1) early = [...early.slice(-1), position];
      else host.show(position);
    },
  };
}
