import { PONG, QUESTION, watchSocket } from "./liveness";
import { OPEN, ReconnectingSocket, later, type SocketLike } from "./reconnectingSocket";
import type { Transport } from "./transport";

const BACKOFF = { firstMs: 100, maxMs: 10_000 };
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
 * between attempts doubles from 100 milliseconds up to 10 seconds, with jitter, and resets when the peer sends a
 * message.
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
  let unwatch = (): void => undefined;
  const stop = (): void => {
    unwatch();
    link.close();
    transport.close();
  };
  const link: ReconnectingSocket = new ReconnectingSocket({
    backoff: BACKOFF,
    after,
    connect() {
      if (transport.isClosed) return void stop();
      const socket = connect();
      transport.attach(socket);
      unwatch = watch(socket, () => link.drop());
      return socket;
    },
    onMessage: () => link.confirm(),
    onDrop: () => (transport.isClosed ? stop() : unwatch()),
  });
  if (signal.aborted) stop();
  else link.open();
  signal.addEventListener("abort", stop, { once: true });
  return transport;
}
