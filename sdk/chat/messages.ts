import { createRumor, createSeal, createWrap, unwrapEvent } from "nostr-tools/nip59";
import { getEventHash } from "nostr-tools/pure";
import { CHAT_KINDS, CHAT_LIMITS, valuesOf } from "../../protocol/nostr/chat";
import type { NostrEvent } from "../../protocol/nostr/nostr";
import type { Found } from "./chatLink";
import { keysIn } from "./lists";

/** Latest time that a date can show, in Unix seconds. */
const LAST_SECOND = 8.64e12;

export interface Message {
  readonly id: string;
  /** Order of arrival at the relay. A sender chooses `time`, and could stay on top with it. */
  readonly number: number;
  /** Unix seconds. */
  readonly time: number;
  readonly from: string;
  /** The other's key, or a team's id. */
  readonly conversation: string;
  readonly text: string;
  /** `request`: it asks for friendship. `dismissal`: a note to oneself that the other's earlier messages are no request. */
  readonly purpose: "text" | "request" | "dismissal";
}

/** Returns a function that wraps one message (NIP-17) for each of its readers. */
export function wrapper(secret: Uint8Array, content: string, tags: string[][]): (reader: string) => NostrEvent {
  // Without the nonce, the same words twice in a second would be one message.
  const nonce = ["nonce", crypto.randomUUID().slice(-8)];
  const rumor = createRumor({ kind: CHAT_KINDS.message, content, tags: [...tags, nonce] }, secret);
  return (reader) => createWrap(createSeal(rumor, secret, reader), reader);
}

/** Opens a gift wrap for `key`; undefined if it is forged, damaged, or no message. */
export function openMessage({ event, number }: Found, secret: Uint8Array, key: string): Message | undefined {
  try {
    // It checks the seal's signature, and that the seal's author is the message's. The hash checks the fields' types.
    const rumor = unwrapEvent(event, secret);
    const [id, { pubkey: from, tags, kind, content, created_at }] = [getEventHash(rumor), rumor];
    const [readers, [team], [purpose]] = [keysIn(tags), valuesOf(tags, "team"), valuesOf(tags, "purpose")];
    const conversation = team ?? (from === key ? readers[0] : from);
    if (kind !== CHAT_KINDS.message || conversation === undefined) return undefined;
    if (from !== key && !readers.includes(key)) return undefined;
    // A team's id never looks like a key, or a stranger could write into a friend's conversation.
    if (team !== undefined && !/^[0-9a-f]{64}-[0-9a-f]{8}$/.test(team)) return undefined;
    return {
      ...{ id, number, from, conversation, text: content.slice(0, CHAT_LIMITS.text) },
      time: Math.min(Math.max(0, Math.floor(created_at)), LAST_SECOND),
      purpose: purpose === "request" || (purpose === "dismissal" && from === key) ? purpose : "text",
    };
  } catch {
    return undefined;
  }
}
