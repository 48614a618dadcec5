import { WebSocket, type MessageEvent } from "ws";
import type { SocketLike } from "../../../sdk/transport/reconnectingSocket";

/** How often the messages that have arrived are delivered. One timer for all sockets saves CPU time. */
const DELIVERY_MS = 4;

/** The quality of a simulated connection, in each direction. */
export interface Distance {
  readonly delayMs: number;
  /** The most that a message takes longer than `delayMs`. */
  readonly jitterMs: number;
}

/**
 * A socket with a simulated delay. `terminate` breaks the connection, and loses the messages that are on their way. The
 * `close` event always arrives, even if the server had already closed the connection.
 */
export type DistantSocket = SocketLike & Pick<WebSocket, "terminate">;

/** The messages on their way in one direction, oldest first. As with TCP, none overtakes an earlier one. */
type Pipe = { readonly arrivesAt: number; readonly deliver: () => void }[];

/** Delays the messages of real WebSockets in both directions. */
export class DistantSockets {
  private readonly busyPipes = new Set<Pipe>();

  constructor() {
    setInterval(() => this.deliverArrived(), DELIVERY_MS).unref();
  }

  wrap(socket: WebSocket, { delayMs, jitterMs }: Distance): DistantSocket {
    const up: Pipe = [];
    const down: Pipe = [];
    let isBroken = false;
    const carry = (pipe: Pipe, deliver: () => void): void => {
      pipe.push({ arrivesAt: performance.now() + delayMs + Math.random() * jitterMs, deliver });
      this.busyPipes.add(pipe);
    };
    return {
      get readyState() {
        return socket.readyState;
      },
      send: (message) => carry(up, () => socket.readyState === WebSocket.OPEN && socket.send(message)),
      close: () => carry(up, () => socket.close()),
      terminate() {
        isBroken = true;
        socket.terminate();
      },
      addEventListener(type: "open" | "close" | "error" | "message", listener: (event: { data: unknown }) => void) {
        const deliver = (event: MessageEvent): void => {
          if (!isBroken || type === "close") listener(event);
        };
        socket.addEventListener(type, (event) => carry(down, () => deliver(event as MessageEvent)));
      },
    };
  }

  private deliverArrived(): void {
    const now = performance.now();
    for (const pipe of this.busyPipes) {
      while ((pipe[0]?.arrivesAt ?? Infinity) <= now) pipe.shift()?.deliver();
      if (pipe.length === 0) this.busyPipes.delete(pipe);
    }
  }
}
