import { id } from "ethers";
import { tagOf, type NostrEvent } from "./nostr";

/* The stored events of friends and chat, their limits, and what an account signs for its chat key. */

/** Kinds of events: NIP-01's profile, NIP-17's three, NIP-51's two, and an ephemeral one for a line at a table. */
export const CHAT_KINDS = {
  ...{ profile: 0, message: 14, wrap: 1_059, relays: 10_050 },
  ...{ blocked: 10_000, set: 30_000, table: 24_373 },
} as const;

export const CHAT_LIMITS = {
  /** Longest frame with a stored event, in bytes; and longest profile and team. */
  bytes: 16_384,
  profileBytes: 2_048,
  teamBytes: 4_096,
  /** Longest text, in UTF-16 units. Wrapped, it fits into a frame in any script. */
  text: 1_000,
  perMinute: 30,
  days: 30,
  /** Messages that are kept for a recipient: of friends and its own, and of all others. */
  ofFriends: 900,
  ofStrangers: 100,
  /** Entries of a list, members of a team with its founder, and teams of a founder. */
  entries: 100,
  members: 10,
  teams: 10,
} as const;

/** The `d` tag of the set of friends; that of a team is `team-0` to `team-9`. */
export const FRIENDS = "friends";
export const TEAM_SLOTS = Array.from({ length: CHAT_LIMITS.teams }, (_, at) => `team-${at}`);
export const isTeam = (event: NostrEvent): boolean =>
  event.kind === CHAT_KINDS.set && TEAM_SLOTS.includes(tagOf(event, "d") ?? "");

/** Returns the values of all tags with a name. */
export const valuesOf = (tags: readonly (readonly string[])[], name: string): string[] =>
  tags.flatMap(([tag, value]) => (tag === name && value !== undefined ? [value] : []));

/** Returns the `friend` tag by which a relay knows that a key's encrypted list has another key. */
export const friendMark = (owner: string, friend: string): string => id(owner + friend).slice(2, 26);

/** The state of a key for a viewer: `none` unless that key lists the viewer as a friend. */
export type FriendState = "online" | "offline" | "none";

/** The chain and the `Rollup` on which accounts live. */
export interface ChatRealm {
  readonly chainId: number;
  readonly rollup: string;
}

const domainOf = ({ chainId, rollup }: ChatRealm) => ({
  ...{ name: "COS GameNet chat", version: "1" },
  ...{ chainId, verifyingContract: rollup },
});

/** Returns the data that an account signs (EIP-712) for its chat key. @param since The profile's `created_at`. */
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

/** Returns the data whose signature gives a wallet's chat key. Never change it: players would lose their friends. */
export const secretData = (realm: ChatRealm) => ({
  domain: domainOf(realm),
  types: { ChatSecret: [{ name: "warning", type: "string" }] },
  message: { warning: "This signature opens all your messages. Give it only to the site on which you chat." },
});
