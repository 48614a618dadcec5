import type { SdkErrorCode } from "../errors";
import { MAX_MESSAGE_CHARACTERS, toText } from "./messageText";
import type { Transport } from "./transport";

/** The receiver of one channel's messages on a link. */
export interface ChannelEnd {
  /** Called with each JSON value that the peer sends for this channel. The value has not been validated. */
  receive(body: unknown): void;
  /** Called when a connection opens. */
  opened(): void;
}

/**
 * A connection to one peer that any number of channels can share. It tags outgoing messages with their channel ID, and
 * routes incoming messages to the right `ChannelClient`.
 *
 * @example
 * ```ts
 * const link = new PeerLink(keepConnected(() => new WebSocket("wss://bob.example/table"), signal));
 * const peers = new Map([[1, link]]); // Pass this as `ChannelOptions.peers`.
 * ```
 */
export class PeerLink {
  private readonly ends = new Map<string, ChannelEnd>();

  /** Creates a link and sets the transport's listeners. Use only one link per transport. */
  constructor(private readonly transport: Transport) {
    transport.onText((text) => this.read(text));
    transport.onOpen(() => {
      this.isOpen = true;
      for (const end of this.ends.values()) end.opened();
    });
  }

  private isOpen = false;

  /**
   * Registers the receiver of a channel's messages, replacing any previous one. `ChannelClient` calls this for you.
   *
   * @returns A function that unregisters the receiver.
   */
  join(channelId: string, end: ChannelEnd): () => void {
    this.ends.set(channelId, end);
    if (this.isOpen) end.opened();
    return () => {
      if (this.ends.get(channelId) === end) this.ends.delete(channelId);
    };
  }

  /** Sends a message for a channel as JSON. The message is dropped if the transport is not connected. */
  send(channelId: string, body: object): void {
    this.transport.send(toText({ channel: channelId, body }));
  }

  private read(text: string): void {
    const envelope = text.length <= MAX_MESSAGE_CHARACTERS ? parse(text) : undefined;
    if (envelope === undefined) return this.reject("", "GARBAGE");
    const end = this.ends.get(envelope.channel);
    if (end !== undefined) end.receive(envelope.body);
    // Never reply to a rejection, or two peers that both lack the channel would exchange rejections forever.
    else if (!isRejection(envelope.body)) this.reject(envelope.channel, "UNKNOWN_CHANNEL");
  }

  private reject(channelId: string, code: SdkErrorCode): void {
    this.send(channelId, { type: "refuse", of: "", version: 0n, code, signature: null });
  }
}

interface Envelope {
  readonly channel: string;
  readonly body: unknown;
}

function parse(text: string): Envelope | undefined {
  try {
    const value = JSON.parse(text) as Partial<Envelope> | null;
    return typeof value?.channel === "string" ? { channel: value.channel, body: value.body } : undefined;
  } catch {
    return undefined;
  }
}

function isRejection(body: unknown): boolean {
  return typeof body === "object" && body !== null && "type" in body && body.type === "refuse";
}
