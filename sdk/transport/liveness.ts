import { OPEN, later } from "./reconnectingSocket";

/** The part of a socket that a liveness check uses. */
interface CheckedSocket {
  readonly readyState: number;
  send(text: string): void;
  addEventListener(type: "message", listener: () => void): void;
}

/**
 * The ping (`QUESTION`) and pong (`PONG`) messages. They are sent as text because browsers cannot send WebSocket ping
 * frames, and are not passed on to the application.
 */
export const QUESTION = "?";
export const PONG = "!";

/**
 * How long a connection may be idle before a ping is sent, in milliseconds. If no message arrives within the same time
 * after the ping, the connection is considered dead.
 */
const IDLE_TIMEOUT_MS = 10_000;

/**
 * Monitors a socket with pings, and calls `onDead` if the connection has died without being closed, for example after
 * the device slept or changed networks. Returns a function that stops the monitoring.
 */
export function watchSocket(socket: CheckedSocket, onDead: () => void, after = later): () => void {
  let callOff = (): void => undefined;
  const wait = (isAsked: boolean): void => {
    callOff();
    callOff = after(() => {
      // A socket that is still not open after this time counts as dead.
      if (isAsked || socket.readyState !== OPEN) return onDead();
      socket.send(QUESTION);
      wait(true);
    }, IDLE_TIMEOUT_MS);
  };
  let isWatched = true;
  socket.addEventListener("message", () => {
    if (isWatched) wait(false);
  });
  wait(false);
  return () => {
    isWatched = false;
    callOff();
  };
}
