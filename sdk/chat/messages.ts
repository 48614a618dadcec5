import { createRumor, createSeal, createWrap, unwrapEvent } from "nostr-tools/nip59";
import { getEventHash } from "nostr-tools/pure";
import { CHAT_KINDS, valuesOf } from "../../protocol/nostr/chat";
import type { NostrEvent } from "../../protocol/nostr/nostr";
import type { Found } from "./chatLink";
import { keysIn } from "./lists";

/** The latest time that a JavaScript `Date` can represent, in Unix seconds. */
const LAST_SECOND = 8.64e12;

export interface Message {
  readonly id: string;
  /**
   * The message's position in the order of arrival at the Nostr relay. Sort by this field, because the sender chooses
   * `time` and could use it to keep a message on top.
   */
  readonly number: number;
  /** The time of the message according to its sender, in Unix seconds. */
  readonly time: number;
  readonly from: string;
  /** The other user's chat key for a direct message, or the team's ID for a team message. */
  readonly conversation: string;
  /** The whole text. A message from another Nostr app can be longer than `CHAT_LIMITS.text`. */
  readonly text: string;
  /**
   * Set if the message has content that `text` does not include, which an app must tell its user:
   * - `file`: a picture or another file.
   * - `other`: any other kind of event, such as a reaction.
   */
  readonly omitted: "file" | "other" | undefined;
  /**
   * True if the message is also addressed to people outside this conversation. Other Nostr apps send such group messages
   * (NIP-17). It is always false in a team.
   */
  readonly hasOtherRecipients: boolean;
  /**
   * The kind of message:
   * - `text`: an ordinary message.
   * - `request`: a friend request.
   * - `dismissal`: a note that the user sends to themselves, so that the other user's earlier messages no longer appear
   *   as a friend request.
   */
  readonly purpose: "text" | "request" | "dismissal";
}

/** Creates a private message (NIP-17), and returns a function that gift-wraps it for one recipient at a time. */
export function wrapper(secret: Uint8Array, content: string, tags: string[][]): (reader: string) => NostrEvent {
  // Without a nonce, sending the same text twice in one second would produce the same message ID.
  const nonce = ["nonce", crypto.randomUUID().slice(-8)];
  const rumor = createRumor({ kind: CHAT_KINDS.message, content, tags: [...tags, nonce] }, secret);
  return (reader) => createWrap(createSeal(rumor, secret, reader), reader);
}

/**
 * Decrypts a gift-wrapped message (NIP-17) that is addressed to `key`. Returns `undefined` if the event is forged, is
 * malformed or cannot be decrypted.
 */
export function openMessage({ event, number }: Found, secret: Uint8Array, key: string): Message | undefined {
  try {
    // `unwrapEvent` verifies the seal's signature and that its signer wrote the message. Hashing checks the field
    // types.
    const rumor = unwrapEvent(event, secret);
    const id = getEventHash(rumor);
    const { pubkey: from, tags, kind, content, created_at } = rumor;
    const readers = keysIn(tags);
    const [team] = valuesOf(tags, "team");
    const [purpose] = valuesOf(tags, "purpose");
    const conversation = team ?? (from === key ? readers[0] : from);
    if (conversation === undefined) return undefined;
    if (from !== key && !readers.includes(key)) return undefined;
    // A team ID must never look like a key, or an attacker could insert messages into a conversation with a friend.
    if (team !== undefined && !/^[0-9a-f]{64}-[0-9a-f]{8}$/.test(team)) return undefined;
    const isText = kind === CHAT_KINDS.message;
    // An `imeta` tag describes a file that is attached to a text (NIP-92).
    const hasFile = kind === CHAT_KINDS.file || valuesOf(tags, "imeta").length > 0;
    return {
      id,
      number,
      from,
      conversation,
      text: isText ? content : "",
      omitted: hasFile ? "file" : isText ? undefined : "other",
      hasOtherRecipients: team === undefined && readers.some((reader) => reader !== key && reader !== conversation),
      time: Math.min(Math.max(0, Math.floor(created_at)), LAST_SECOND),
      purpose: purpose === "request" || (purpose === "dismissal" && from === key) ? purpose : "text",
    };
  } catch {
    return undefined;
  }
}
