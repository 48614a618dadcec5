/**
 * A text connection to one peer. Implement this interface to run channels over something other than WebSockets.
 *
 * Messages may be lost, but those that arrive must be complete and in order. The connection should be authenticated and
 * encrypted, for example with TLS. An attacker who controls it cannot steal funds, but can disrupt the game.
 */
export interface Transport {
  /** Sends a message, or drops it if there is no connection. Peers resynchronize when they reconnect. */
  send(text: string): void;
  /** Sets the listener for incoming messages. Messages that arrived before it was set are delivered first. */
  onText(listener: (text: string) => void): void;
  /** Sets a listener that is called whenever a connection opens, and immediately if one is already open. */
  onOpen(listener: () => void): void;
  /** Closes the transport permanently. */
  close(): void;
}
