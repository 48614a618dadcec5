import { decrypt, encrypt, getConversationKey } from "nostr-tools/nip44";
import { finalizeEvent, getPublicKey, verifyEvent } from "nostr-tools/pure";
import * as z from "zod/mini";
import { CHAT_KINDS, CHAT_LIMITS, FRIENDS, TEAM_SLOTS, friendMark, isTeam, valuesOf } from "../../protocol/nostr/chat";
import { hex32, parseJson, tagOf, type NostrEvent } from "../../protocol/nostr/nostr";
import { shorten } from "../../protocol/shorten";
import { ChatError } from "./chatError";

export const MAX_TEAM_NAME_LENGTH = 40;
const entriesSchema = z.array(z.array(z.string()));

export type ListName = "friends" | "blocked";

export interface Team {
  /** The team's ID, which consists of the creator's chat key, a dash and eight random hex digits. */
  readonly id: string;
  readonly creator: string;
  readonly name: string;
  /** The chat keys of the members, including the creator. */
  readonly members: readonly string[];
}

/**
 * Holds a user's friend list, block list (both NIP-51) and teams. It updates them from Nostr events, and creates the
 * events that change them.
 */
export class Lists {
  /** The chat keys on each list. The block list also contains the IDs of the teams that the user has left. */
  readonly entries: Record<ListName, readonly string[]> = { friends: [], blocked: [] };
  private readonly key: string;
  /** Whether the latest event of each list has content that cannot be read. A new event would erase that content. */
  private readonly isUnreadable: Record<ListName, boolean> = { friends: false, blocked: false };
  /**
   * The timestamp of the latest event for each list and team. This map and `teamsBySlot` are keyed by the event's
   * author and slot (the list's name or the team's `d` tag).
   */
  private readonly times = new Map<string, number>();
  private readonly teamsBySlot = new Map<string, Team>();

  constructor(private readonly secret: Uint8Array) {
    this.key = getPublicKey(secret);
  }

  /** The teams that this user belongs to and that were created by the user or by a friend. */
  get teams(): readonly Team[] {
    return [...this.teamsBySlot.values()].filter(
      ({ id, creator }) => this.trusts(creator) && !this.entries.blocked.includes(id),
    );
  }

  trusts(key: string): boolean {
    return key === this.key || this.entries.friends.includes(key);
  }

  /**
   * Applies a list or team event. The event is ignored if its signature is invalid, if its author is not trusted, or if
   * a newer event is already known.
   */
  take(event: NostrEvent): void {
    const slot = event.kind === CHAT_KINDS.blocked ? "blocked" : tagOf(event, "d");
    const isOwn = event.pubkey === this.key && (event.kind === CHAT_KINDS.blocked || slot === FRIENDS);
    if (!isOwn && !(isTeam(event) && this.trusts(event.pubkey))) return;
    const place = `${event.pubkey} ${slot}`;
    if (event.created_at < (this.times.get(place) ?? 0) || !verifyEvent(event)) return;
    this.times.set(place, event.created_at);
    if (isOwn) {
      const parsed = parseJson(entriesSchema, this.open(this.key, event.content));
      this.isUnreadable[slot as ListName] = parsed === undefined && event.content !== "";
      const tags = parsed ?? [];
      const entries = [...keysIn(tags), ...(slot === FRIENDS ? [] : valuesOf(tags, "team"))];
      this.entries[slot as ListName] = entries.slice(0, CHAT_LIMITS.entries);
      return;
    }
    const { pubkey: creator, tags } = event;
    const [, , , sealed = ""] = tags.find(([tag, key]) => tag === "p" && key === this.key) ?? [];
    const name = shorten(this.open(creator, sealed), MAX_TEAM_NAME_LENGTH);
    const members = keysIn(tags);
    const nonce = tagOf(event, "nonce") ?? "";
    const fits = members.length <= CHAT_LIMITS.members && /^[0-9a-f]{8}$/.test(nonce);
    if (name !== "" && fits) this.teamsBySlot.set(place, { id: `${creator}-${nonce}`, creator, name, members });
    else this.teamsBySlot.delete(place);
  }

  /**
   * Replaces all known teams of the given creators with the teams in `events`. Teams that are missing from `events` are
   * dropped, because the Nostr relay no longer returns a team to a member who was removed from it.
   */
  takeTeams(creators: readonly string[], events: readonly NostrEvent[]): void {
    const places = events.map((event) => `${event.pubkey} ${tagOf(event, "d")}`);
    for (const [place, { creator }] of this.teamsBySlot) {
      if (creators.includes(creator) && !places.includes(place)) this.teamsBySlot.delete(place);
    }
    for (const event of events) this.take(event);
  }

  /**
   * Creates the signed event that sets a list to these entries.
   * @throws `LIST_FULL` if there are too many entries, or `LIST_UNREADABLE` if the current list has an unknown format.
   */
  listEvent(name: ListName, entries: readonly string[]): NostrEvent {
    if (this.isUnreadable[name]) throw new ChatError("LIST_UNREADABLE");
    if (entries.length > CHAT_LIMITS.entries) throw new ChatError("LIST_FULL");
    const text = JSON.stringify(entries.map((entry) => [entry.includes("-") ? "team" : "p", entry]));
    const content = this.seal(this.key, text);
    if (name === "blocked") return this.sign(CHAT_KINDS.blocked, name, [], content);
    const marks = entries.map((friend) => ["friend", friendMark(this.key, friend)]);
    return this.sign(CHAT_KINDS.set, name, [["d", FRIENDS], ...marks], content);
  }

  /**
   * Creates the signed event for a new team, or for this user's existing team `id`. An empty member list deletes the
   * team.
   * @throws `TOO_MANY_TEAMS` if the user cannot create another team, or `NOT_A_MEMBER` if `id` is not one of the user's
   * own teams.
   */
  teamEvent(name: string, members: readonly string[], id?: string): NostrEvent {
    const slot = TEAM_SLOTS.find((each) => this.teamsBySlot.get(`${this.key} ${each}`)?.id === id);
    if (slot === undefined) throw new ChatError(id === undefined ? "TOO_MANY_TEAMS" : "NOT_A_MEMBER");
    const nonce = (id ?? crypto.randomUUID()).slice(-8);
    const tags = members.map((member) => ["p", member, "", this.seal(member, name)]);
    return this.sign(CHAT_KINDS.set, slot, [["d", slot], ["nonce", nonce], ...tags], "");
  }

  private sign(kind: number, slot: string, tags: string[][], content: string): NostrEvent {
    const created_at = Math.max(Math.floor(Date.now() / 1_000), (this.times.get(`${this.key} ${slot}`) ?? 0) + 1);
    return finalizeEvent({ kind, tags, content, created_at }, this.secret);
  }

  private seal(to: string, text: string): string {
    return encrypt(text, getConversationKey(this.secret, to));
  }

  private open(from: string, sealed: string): string {
    try {
      return decrypt(sealed, getConversationKey(this.secret, from));
    } catch {
      return "";
    }
  }
}

/** Returns the valid public keys in an event's `p` tags, without duplicates. */
export const keysIn = (tags: readonly string[][]): string[] =>
  [...new Set(valuesOf(tags, "p"))].filter((key) => hex32.safeParse(key).success);
