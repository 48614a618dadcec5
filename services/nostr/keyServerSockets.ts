import { EventEmitter } from "node:events";
import { WebSocket } from "ws";
import { anonymousClient } from "../../runtime/http/client";
import { closeWhenMoved } from "../../runtime/http/closeWhenMoved";
import { MAX_RELAY_FRAME_BYTES } from "../../sdk/nostr/relayLink";
import type { SocketLike } from "../../sdk/transport/reconnectingSocket";
import { hostNameOf, type NostrRelay } from "./relay";

const PING_MS = 30_000;

/**
 * Creates an in-process connection to this process's own Nostr relay. It does not count towards the connection limits
 * for visitors.
 */
export function ownSocket(relay: NostrRelay, url: string): SocketLike {
  const events = new EventEmitter();
  const send = (data: string) => void setImmediate(() => events.emit("message", { data }));
  const connection = relay.accept({
    source: anonymousClient("own"),
    names: [hostNameOf(url)],
    send,
    drop: () => events.emit("close"),
  });
  return {
    readyState: WebSocket.OPEN,
    send: (text) => void connection.receive(text),
    close: () => connection.close(),
    addEventListener: (type: string, listener: (event: never) => void) => events.on(type, listener as () => void),
  };
}

/**
 * Connects to another Nostr relay. Regular pings detect a dead connection, such as one that a home router has dropped.
 */
export function remoteSocket(url: string): SocketLike {
  const socket = new WebSocket(url, { maxPayload: MAX_RELAY_FRAME_BYTES, perMessageDeflate: false });
  let isAlive = true;
  const timer = setInterval(() => {
    if (!isAlive || socket.readyState !== WebSocket.OPEN) return socket.terminate();
    isAlive = false;
    socket.ping();
  }, PING_MS).unref();
  return socket
    .on("upgrade", (handshake) => void closeWhenMoved(handshake.socket, new URL(url).hostname))
    .on("pong", () => {
      isAlive = true;
    })
    .on("close", () => clearInterval(timer));
}
