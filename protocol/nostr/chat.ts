import { id } from "ethers";
import { tagOf, type NostrEvent } from "./nostr";

/*
 * The stored Nostr events that implement friend lists and chat, their limits, and the message that an account signs for
 * its chat key.
 */

/**
 * The Nostr event kinds that chat uses. One is the NIP-01 profile, four come from NIP-17 (private messages) and two
 * from NIP-51 (lists). `table` is an ephemeral kind for chat messages at a game table.
 */
export const CHAT_KINDS = {
  profile: 0,
  message: 14,
  file: 15,
  wrap: 1_059,
  relays: 10_050,
  blocked: 10_000,
  set: 30_000,
  table: 24_373,
} as const;

export const CHAT_LIMITS = {
  /** The maximum sizes, in bytes, of a WebSocket frame that carries a stored event, of a profile and of a team. */
  bytes: 16_384,
  profileBytes: 2_048,
  teamBytes: 4_096,
  /**
   * The maximum length of a message to send, in UTF-16 code units. A message of this length in any writing system still
   * fits in one frame after NIP-17 gift wrapping.
   */
  text: 1_000,
  perMinute: 30,
  days: 30,
  /**
   * The maximum number of messages stored per recipient. `ofFriends` covers messages from friends and from the
   * recipient, and `ofStrangers` covers all other senders.
   */
  ofFriends: 900,
  ofStrangers: 100,
  /**
   * The maximum numbers of entries in a list, of members in a team (including its creator), and of teams per creator.
   */
  entries: 100,
  members: 10,
  teams: 10,
} as const;

/** The `d` tag that identifies a user's friend list. Teams use the `d` tags `team-0` to `team-9`. */
export const FRIENDS = "friends";
export const TEAM_SLOTS = Array.from({ length: CHAT_LIMITS.teams }, (_, at) => `team-${at}`);
export const isTeam = (event: NostrEvent): boolean =>
  event.kind === CHAT_KINDS.set && TEAM_SLOTS.includes(tagOf(event, "d") ?? "");

/** Returns the values of all tags with a name. */
export const valuesOf = (tags: readonly (readonly string[])[], name: string): string[] =>
  tags.flatMap(([tag, value]) => (tag === name && value !== undefined ? [value] : []));

/**
 * Returns the value of a `friend` tag, which is a truncated hash of two public keys. It lets the Nostr relay check
 * whether `friend` is on the friend list of `owner`, although the list is encrypted.
 */
export const friendMark = (owner: string, friend: string): string => id(owner + friend).slice(2, 26);

/** A user's online status as seen by a viewer. It is `none` unless that user lists the viewer as a friend. */
export type FriendState = "online" | "offline" | "none";

/** The chain and the `Rollup` contract that chat users' accounts belong to. */
export interface ChatRealm {
  readonly chainId: number;
  readonly rollup: string;
}

const domainOf = ({ chainId, rollup }: ChatRealm) => ({
  name: "COS GameNet chat",
  version: "1",
  chainId,
  verifyingContract: rollup,
});

/**
 * Returns the EIP-712 data that an account signs to link a Nostr chat key to itself.
 * @param since The `created_at` timestamp of the profile event.
 */
export const bindingData = (realm: ChatRealm, key: string, since: number) => ({
  domain: domainOf(realm),
  types: {
    ChatKey: [
      { name: "key", type: "bytes32" },
      { name: "since", type: "uint64" },
    ],
  },
  message: { key: `0x${key}`, since },
});

/**
 * Returns the EIP-712 data that a wallet signs to derive its chat key. Never change this data, because players would
 * get different keys and lose their friend lists.
 */
export const secretData = (realm: ChatRealm) => ({
  domain: domainOf(realm),
  types: { ChatSecret: [{ name: "warning", type: "string" }] },
  message: { warning: "This signature opens all your messages. Give it only to the site on which you chat." },
});

/** The reason with which a relay rejects stored events while its disk is down to its reserve. */
export const NO_SPACE =
  "error: the relay's disk is almost full, so it stores nothing until its operator frees up space";
