import { PONG, OPEN, QUESTION, later, watchSocket } from "./liveness";
import type { Transport } from "./transport";

/** The subset of the WebSocket API that is used here. Browsers, Node.js and the `ws` package all implement it. */
export interface SocketLike {
  readonly readyState: number;
  send(text: string): void;
  close(): void;
  addEventListener(type: "open" | "close" | "error", listener: () => void): void;
  addEventListener(type: "message", listener: (event: { readonly data: unknown }) => void): void;
}

const FIRST_RETRY_MS = 100;
const LAST_RETRY_MS = 10_000;
const MAX_EARLY = 64;

/**
 * A `Transport` over WebSockets that outlives any single socket. It does not connect by itself. `keepConnected` and
 * `servePeers` attach a new socket to it whenever the peer connects.
 */
export class WebSocketTransport implements Transport {
  private socket: SocketLike | undefined;
  private textListener: ((text: string) => void) | undefined;
  private openListener: (() => void) | undefined;
  private readonly early: string[] = [];
  private closed = false;

  /** True once `close` has been called. */
  get isClosed(): boolean {
    return this.closed;
  }

  /** Switches to a new socket and closes the previous one. If the transport is closed, it closes the new socket. */
  attach(socket: SocketLike): void {
    if (this.closed) return socket.close();
    const previous = this.socket;
    this.socket = socket;
    if (previous !== undefined && previous !== socket) previous.close();
    socket.addEventListener("message", ({ data }) => {
      if (this.socket !== socket || typeof data !== "string") return;
      if (data === QUESTION) this.send(PONG);
      else if (data !== PONG) this.receive(data);
    });
    if (socket.readyState === OPEN) this.openListener?.();
    else {
      socket.addEventListener("open", () => {
        if (this.socket === socket) this.openListener?.();
      });
    }
  }

  /** Sends a message, or drops it if no socket is open. */
  send(text: string): void {
    if (this.socket?.readyState === OPEN) this.socket.send(text);
  }

  /** Sets the listener for incoming messages. Up to 64 messages that arrived earlier are delivered first. */
  onText(listener: (text: string) => void): void {
    this.textListener = listener;
    for (const text of this.early.splice(0)) listener(text);
  }

  /** Sets a listener that is called whenever a socket opens, and immediately if one is already open. */
  onOpen(listener: () => void): void {
    this.openListener = listener;
    if (this.socket?.readyState === OPEN) listener();
  }

  /** Closes the current socket and the transport. This cannot be undone. */
  close(): void {
    this.closed = true;
    this.socket?.close();
    this.socket = undefined;
  }

  private receive(text: string): void {
    if (this.textListener !== undefined) this.textListener(text);
    else if (this.early.length < MAX_EARLY) this.early.push(text);
  }
}

/**
 * Creates a transport that connects to a peer, and reconnects whenever the socket closes or stops responding. The delay
 * between attempts doubles from 100 milliseconds up to 10 seconds, and resets when the peer sends a message.
 *
 * @param connect Creates a socket, for example `() => new WebSocket(url)`.
 * @param signal Closes the transport when aborted. Closing the transport also stops the reconnection.
 * @param after Schedules the next attempt. Override it only in tests.
 * @param watch Detects an unresponsive socket. Override it only in tests.
 */
export function keepConnected(
  connect: () => SocketLike,
  signal: AbortSignal,
  after = later,
  watch = watchSocket,
): WebSocketTransport {
  const transport = new WebSocketTransport();
  let waitMs = FIRST_RETRY_MS;
  let callOff = (): void => undefined;
  let unwatch = (): void => undefined;
  const again = (): void => {
    if (transport.isClosed) return;
    callOff = after(open, waitMs);
    waitMs = Math.min(waitMs * 2, LAST_RETRY_MS);
  };
  const open = (): void => {
    if (transport.isClosed) return;
    const socket = connect();
    // Reset the backoff on a message rather than on open, because a server may accept connections only to close them.
    socket.addEventListener("message", () => {
      waitMs = FIRST_RETRY_MS;
    });
    // A failing socket also closes, and `close` starts the next attempt.
    socket.addEventListener("error", () => undefined);
    let isOver = false;
    const end = (): void => {
      if (isOver) return;
      isOver = true;
      unwatch();
      again();
    };
    socket.addEventListener("close", end);
    transport.attach(socket);
    unwatch = watch(socket, () => {
      // Closing can take a long time on a dead network, so schedule the reconnection first.
      end();
      socket.close();
    });
  };
  const stop = (): void => {
    callOff();
    unwatch();
    transport.close();
  };
  if (signal.aborted) stop();
  else open();
  signal.addEventListener("abort", stop, { once: true });
  return transport;
}
