import { backoffMs, type Backoff } from "../backoff";

/** The subset of the WebSocket API that is used here. Browsers, Node.js and the `ws` package all implement it. */
export interface SocketLike {
  readonly readyState: number;
  send(text: string): void;
  close(): void;
  addEventListener(type: "open" | "close" | "error", listener: () => void): void;
  addEventListener(type: "message", listener: (event: { readonly data: unknown }) => void): void;
}

/** The `readyState` of an open socket. */
export const OPEN = 1;

/** Schedules `work` after a delay; returns a function that cancels it. */
export type Later = (work: () => void, milliseconds: number) => () => void;

export const later: Later = (work, milliseconds) => {
  const timer = setTimeout(work, milliseconds);
  return () => clearTimeout(timer);
};

/** What a protocol tells a `ReconnectingSocket`. The handlers are called only for the current connection. */
export interface SocketOptions {
  /**
   * Creates the socket of one attempt. If it returns `undefined`, the attempt is repeated after a pause. An exception
   * has the same effect, except in the first attempt, where it reaches the caller of `open`.
   */
  connect(): SocketLike | undefined;
  /** Runs before each attempt, for example to obtain a token. It must not reject. */
  readonly prepare?: (() => Promise<void>) | undefined;
  readonly backoff: Backoff;
  /** Set to true to repeat the first attempt of a series without a pause. */
  readonly retriesAtOnce?: boolean;
  /** Returns the deadline with which a connection starts, in milliseconds. See `setDeadline`. */
  handshakeMs?(): number;
  /** Replaces the timers. Set it only in tests. */
  readonly after?: Later;
  onOpen?(): void;
  onMessage(data: unknown): void;
  /** Called when a connection has failed, and the next attempt is scheduled. `close` and `open` do not call it. */
  onDrop?(): void;
}

/**
 * The one WebSocket client that reconnects. It replaces a connection that closes, fails or misses its deadline, after a
 * backoff with jitter. The protocol on top of it decides what proves that a connection works.
 */
export class ReconnectingSocket {
  /** True from `open` until `close`, including the pauses between connections. */
  isRunning = false;
  private socket: SocketLike | undefined;
  private failures = 0;
  /** The time from which the current connection counts as working, as by `performance.now`. */
  private provenAt = Infinity;
  /** Cancels what is awaited, which is the deadline, the pause or `prepare`. */
  private cancel: (() => void) | undefined;

  constructor(private readonly options: SocketOptions) {}

  get isOpen(): boolean {
    return this.socket?.readyState === OPEN;
  }

  /** Starts an attempt without a pause. It replaces the current connection, if there is one. */
  open(): void {
    const isFirst = !this.isRunning;
    this.disconnect();
    this.isRunning = true;
    const { prepare } = this.options;
    if (prepare === undefined) return this.connect(isFirst);
    let isCancelled = false;
    this.cancel = () => {
      isCancelled = true;
    };
    void prepare().then(() => isCancelled || this.connect(isFirst));
  }

  /** Sends a message and returns true, or returns false if no connection is open. */
  send(message: string | Uint8Array): boolean {
    if (!this.isOpen) return false;
    // Every real WebSocket also sends bytes. `SocketLike` leaves that out, because most protocols need only text.
    this.socket?.send(message as string);
    return true;
  }

  /** Drops the connection after this time, unless the deadline is set again. Without a time, it removes the deadline. */
  setDeadline(milliseconds?: number): void {
    if (this.socket !== undefined) this.schedule(() => this.drop(), milliseconds);
  }

  /**
   * Declares that the connection works, which resets the backoff. Opening is no proof of that, because a server may
   * accept connections only to close them.
   * @param afterMs How long the connection must last from now on.
   */
  confirm(afterMs = 0): void {
    this.provenAt = Math.min(this.provenAt, performance.now() + afterMs);
  }

  /** Gives up the current connection, if there is one, and reconnects after a pause. */
  drop(): void {
    if (this.socket === undefined) return;
    this.disconnect();
    this.pause();
    this.options.onDrop?.();
  }

  /** Closes the connection, and makes no further attempt until `open` is called. */
  close(): void {
    this.isRunning = false;
    this.disconnect();
  }

  private connect(isFirst: boolean): void {
    const { options } = this;
    let socket: SocketLike | undefined;
    try {
      socket = options.connect();
    } catch (error) {
      // Nobody could catch the exception of a later attempt, which would end a Node.js program in the middle of a game.
      if (isFirst) throw error;
    }
    if (socket === undefined) return this.pause();
    this.socket = socket;
    this.setDeadline(options.handshakeMs?.());
    socket.addEventListener("open", () => socket === this.socket && options.onOpen?.());
    socket.addEventListener("message", ({ data }) => socket === this.socket && options.onMessage(data));
    socket.addEventListener("close", () => socket === this.socket && this.drop());
    socket.addEventListener("error", () => socket === this.socket && this.drop());
  }

  /** A dead connection can take minutes to close, so nothing waits for its close event. */
  private disconnect(): void {
    const { socket } = this;
    if (performance.now() >= this.provenAt) this.failures = 0;
    this.provenAt = Infinity;
    this.socket = undefined;
    this.cancel?.();
    socket?.close();
  }

  private pause(): void {
    if (!this.isRunning) return;
    const { backoff, retriesAtOnce } = this.options;
    const retries = retriesAtOnce ? this.failures - 1 : this.failures;
    this.failures += 1;
    this.schedule(() => this.open(), retries < 0 ? 0 : backoffMs(retries, backoff));
  }

  private schedule(work: () => void, milliseconds: number | undefined): void {
    const { after = later } = this.options;
    this.cancel?.();
    this.cancel = milliseconds === undefined ? undefined : after(work, milliseconds);
  }
}
