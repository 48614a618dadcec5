import type { Position } from "../../../../../sdk/board/host";

/**
 * Connects one seat of a real-time match to its board. Worlds arrive at least 30 times a second, so they go to the frame
 * directly, and never cause the page to render. The feed outlives a frame that is removed and loaded again.
 */
export class BoardFeed {
  /** The newest world. */
  position: Position | undefined;
  /** Called with each input that the board sets. */
  onInput: (value: number) => void = () => undefined;
  /** Called each time that a board has loaded. */
  onLoad: () => void = () => undefined;
  private markLoaded = (): void => undefined;
  private send: ((position: Position) => void) | undefined;
  /** Resolves when the first board has loaded. */
  readonly loaded = new Promise<void>((resolve) => {
    this.markLoaded = resolve;
  });

  /** Sends a world to the board, or keeps it until a board has loaded. */
  show(position: Position): void {
    this.position = position;
    this.send?.(position);
  }

  /** Connects a board that has just loaded, in place of any earlier one. */
  attach(send: (position: Position) => void): void {
    this.send = send;
    // A new board assumes that its input is 0, so a key that was held on the old one must not stay pressed.
    this.onInput(0);
    if (this.position !== undefined) send(this.position);
    this.markLoaded();
    this.onLoad();
  }
}
