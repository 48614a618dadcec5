/** The part of a socket that a liveness check uses. */
interface CheckedSocket {
  readonly readyState: number;
  send(text: string): void;
  addEventListener(type: "message", listener: () => void): void;
}

/** Schedules `work` after a delay; returns a function that cancels it. */
export type Later = (work: () => void, milliseconds: number) => () => void;

export const later: Later = (work, milliseconds) => {
  const timer = setTimeout(work, milliseconds);
  return () => clearTimeout(timer);
};

/** The `readyState` of an open socket. */
export const OPEN = 1;

/** Ping and pong as texts, since browsers cannot send ping frames. They are not passed on to programs. */
export const QUESTION = "?";
export const PONG = "!";

/** Time without a message until a ping, and from the ping until the connection counts as dead. */
const IDLE_TIMEOUT_MS = 10_000;

/**
 * Calls `onDead` if a connection is dead but was not closed, as after sleep or a change of network. Returns a function
 * that stops the check.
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
