import { finalizeEvent, getPublicKey, verifyEvent } from "nostr-tools/pure";
import { CHAT_KINDS, CHAT_LIMITS, FRIENDS, TEAM_SLOTS, bindingData } from "../../protocol/nostr/chat";
import type { ChatRealm, FriendState } from "../../protocol/nostr/chat";
import type { LinkHandlers } from "../nostr/relayLink";
import { sleep } from "../sleep";
import { ChatError } from "./chatError";
import { ChatLink, NEWEST, type Found, type Query } from "./chatLink";
import { Lists, MAX_TEAM_NAME_LENGTH, type ListName, type Team } from "./lists";
import { openMessage, wrapper, type Message } from "./messages";
import { accountOf, identityOf } from "./profile";

/** The number of messages per page of history, and the number of profiles per query. */
export const PAGE = 30;
/** The maximum number of messages to keep in memory. An honest Nostr relay stores fewer. */
const MAX_MESSAGES = 2_000;
/** The maximum number of history pages that one call loads. An honest Nostr relay stores fewer. */
const MAX_PAGES = 150;
const AGAIN_MS = 15_000;
/** The text of a friend request, which is displayed by other Nostr clients. */
const REQUEST = "Let us be friends on COS GameNet.";

export interface ChatOptions extends ChatRealm, Pick<LinkHandlers, "connect" | "server"> {
  /** The origin of the site, such as `https://play.example`. */
  readonly origin: string;
  readonly account: string;
  readonly secret: Uint8Array;
  /**
   * The arrival number of a message that this device has already seen. History is loaded at least as far back as that
   * message.
   */
  readonly seen?: number | undefined;
  onChange(): void;
  /** Called with each table chat message, unless its author is blocked. */
  onLine?(from: string, text: string): void;
}

/**
 * Signs the EIP-712 data that binds a chat key to an account. It must sign as that account, and return a compact
 * signature.
 */
export type SignBinding = (data: ReturnType<typeof bindingData>) => Promise<string>;

/**
 * A chat client that manages an account's friends, teams and messages on a site's Nostr relay. Other users are
 * identified by their Nostr public keys. Methods reject with `ChatError`.
 */
export class Chat {
  readonly key: string;
  readonly lists: Lists;
  /**
   * The connection state. `unbound` means that the Nostr relay has no profile that binds this chat key to the account.
   */
  state: "connecting" | "unbound" | "ready" = "connecting";
  hasEarlier = true;
  /** The IDs of the gift wraps that could not be decrypted or were invalid. Their senders are unknown. */
  readonly unreadable = new Set<string>();
  /**
   * The account address for each chat key, as proven by the key's profile. The value is `undefined` for a key that has
   * no valid profile.
   */
  readonly accounts = new Map<string, string | undefined>();
  readonly friendStates = new Map<string, FriendState>();
  private readonly messages = new Map<string, Message>();
  private link: ChatLink | undefined;
  /**
   * The arrival number of the oldest message loaded so far. `seen`, below, is the number of the newest message up to
   * which no message is missing.
   */
  private oldest = NEWEST;
  private seen: number;
  private edits: Promise<unknown> = Promise.resolve();
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly options: ChatOptions) {
    this.key = getPublicKey(options.secret);
    this.lists = new Lists(options.secret);
    this.seen = options.seen ?? NEWEST;
  }

  /** Connects to the Nostr relay, and stays connected until `close` is called. A closed client can be opened again. */
  open(): void {
    const { origin, secret, connect, server, onChange, onLine } = this.options;
    this.link ??= new ChatLink(origin, secret, {
      connect,
      server,
      onState: (isConnected) => (isConnected ? this.start() : this.enter("connecting")),
      onFound: (found) => this.hear(found),
      onFriends: (states) => {
        for (const [key, state] of states) if (this.lists.trusts(key)) this.friendStates.set(key, state);
        onChange();
      },
      onLine: (from, text) => void (this.lists.entries.blocked.includes(from) || onLine?.(from, text)),
    });
  }

  close(): void {
    this.link?.close();
    this.link = undefined;
    this.enter("connecting");
  }

  /** Publishes a profile that binds this chat key to the account. It replaces any earlier profile of the account. */
  async bind(sign: SignBinding): Promise<void> {
    const { account, secret } = this.options;
    const [earlier] = await this.query({ kinds: [CHAT_KINDS.profile], "#i": [identityOf(account)] });
    const created_at = Math.max(Math.floor(Date.now() / 1_000), (earlier?.event.created_at ?? 0) + 1);
    const tags = [["i", identityOf(account), await sign(bindingData(this.options, this.key, created_at))]];
    await this.connected().publish(
      finalizeEvent({ kind: CHAT_KINDS.profile, tags, content: "{}", created_at }, secret),
    );
    await this.load();
  }

  /** Returns an account's chat key, or `undefined` if the account has not enabled chat. */
  async keyOf(account: string): Promise<string | undefined> {
    const found = await this.query({ kinds: [CHAT_KINDS.profile], "#i": [identityOf(account)] });
    this.takeProfiles(found);
    return found.find(({ event }) => this.accounts.get(event.pubkey) === account.toLowerCase())?.event.pubkey;
  }

  /**
   * Adds an account to the friend list and sends it a friend request, which also serves to accept a request from that
   * account. Returns the account's chat key.
   */
  async befriend(account: string): Promise<string> {
    const key = await this.keyOf(account);
    if (key === undefined || key === this.key) throw new ChatError(key ? "OWN_ACCOUNT" : "NO_CHAT");
    await this.edit("blocked", key, false);
    if (this.lists.trusts(key) && this.friendStates.get(key) !== "none") return key;
    await this.edit("friends", key, true);
    await this.post([key], REQUEST, [["purpose", "request"]]);
    return key;
  }

  /** Removes a friend, or declines a friend request. No message is sent to the other user. */
  async dismiss(key: string): Promise<void> {
    await this.edit("friends", key, false);
    const tags = Object.entries({ p: key, purpose: "dismissal" });
    await this.connected().publish(wrapper(this.options.secret, "Request dismissed.", tags)(this.key));
  }

  /**
   * Blocks or unblocks a chat key. Blocking also removes the key from the friend list. To leave a team, pass the team's
   * ID as `entry`.
   */
  async block(entry: string, isBlocked = true): Promise<void> {
    await this.edit("blocked", entry, isBlocked);
    if (isBlocked) await this.edit("friends", entry, false);
  }

  /**
   * Creates a team, or updates a team that this user created if `id` is given.
   * @param others The chat keys of the members, excluding this user's key.
   * @returns The team's ID.
   */
  async saveTeam(name: string, others: readonly string[], id?: string): Promise<string> {
    const title = name.trim();
    const members = [...new Set([this.key, ...others])];
    if (
      title === "" ||
      title.length > MAX_TEAM_NAME_LENGTH ||
      members.length < 2 ||
      members.length > CHAT_LIMITS.members
    ) {
      throw new ChatError("BAD_TEAM");
    }
    return this.writeTeam(title, members, id);
  }

  async endTeam(id: string): Promise<void> {
    await this.writeTeam("", [], id);
  }

  /**
   * Sends a text message to a user or a team, identified by a chat key or a team ID. Returns the number of team members
   * to whom it could not be delivered.
   */
  async send(conversation: string, text: string): Promise<number> {
    // Also limit the encoded length, because JSON escapes a control character as six characters.
    const isTooLong = text.length > CHAT_LIMITS.text || JSON.stringify(text).length > 2 * (CHAT_LIMITS.text + 1);
    if (text.trim() === "" || isTooLong) throw new ChatError("BAD_TEXT");
    const [creator = "", nonce] = conversation.split("-");
    if (nonce === undefined) return this.post([conversation], text, []);
    // Reload the team for each message, so that a removed member receives no further messages.
    await this.loadTeams([creator]).finally(this.options.onChange);
    const team = this.teamOf(conversation);
    if (team === undefined) throw new ChatError("NOT_A_MEMBER");
    const others = team.members.filter((key) => key !== this.key && !this.lists.entries.blocked.includes(key));
    return this.post(others, text, Object.entries({ team: team.id, subject: team.name }));
  }

  /**
   * Sends a table chat message, which the Nostr relay forwards without storing it. Returns false if the recipient is
   * not listening.
   */
  async sendLine(to: string, text: string): Promise<boolean> {
    const { link } = this.connected();
    return (await link.publish(link.seal(CHAT_KINDS.table, to, text))) === "taken";
  }

  /** Loads the next page of older messages. */
  async loadEarlier(): Promise<void> {
    await this.loadPages(this.oldest, NEWEST).finally(this.options.onChange);
  }

  teamOf(id: string): Team | undefined {
    return this.lists.teams.find((team) => team.id === id);
  }

  /**
   * The messages exchanged with friends and teams, oldest first. In a team, only the messages of its current members
   * are included.
   */
  get shown(): readonly Message[] {
    const { teams, entries } = this.lists;
    const isShown = ({ conversation, from, purpose }: Message): boolean =>
      purpose !== "dismissal" &&
      !entries.blocked.includes(from) &&
      (entries.friends.includes(conversation) ||
        teams.some(({ id, members }) => id === conversation && members.includes(from)));
    return this.sorted().filter(isShown);
  }

  /**
   * The pending friend requests, which consist of the latest message from each user who is not a friend. Dismissed
   * messages and blocked users are excluded.
   */
  get requests(): readonly Message[] {
    const last = new Map<string, Message>();
    for (const message of this.sorted()) {
      if (message.purpose === "dismissal") last.delete(message.conversation);
      else if (message.from === message.conversation) last.set(message.from, message);
    }
    return [...last.values()].filter(
      ({ from }) => !this.lists.trusts(from) && !this.lists.entries.blocked.includes(from) && this.accounts.get(from),
    );
  }

  private sorted(): Message[] {
    return [...this.messages.values()].sort((one, other) => one.number - other.number);
  }

  private enter(state: Chat["state"]): void {
    clearTimeout(this.timer);
    this.state = state;
    if (state === "connecting") this.friendStates.clear();
    this.options.onChange();
  }

  private start(): void {
    this.load().catch(() => {
      if (this.link?.link.isConnected) this.timer = setTimeout(() => this.start(), AGAIN_MS);
    });
  }

  private async load(): Promise<void> {
    if ((await this.keyOf(this.options.account)) !== this.key) return this.enter("unbound");
    await this.loadLists();
    await this.followFriends();
    await this.loadPages(NEWEST, this.seen);
    this.seen = this.sorted().at(-1)?.number ?? 0;
    this.enter("ready");
  }

  private async loadLists(): Promise<void> {
    const authors = [this.key];
    const lists = [{ kinds: [CHAT_KINDS.blocked] }, { kinds: [CHAT_KINDS.set], "#d": [FRIENDS] }];
    for (const { event } of await this.query(...lists.map((list) => ({ ...list, authors })))) this.lists.take(event);
  }

  private async loadTeams(creators: readonly string[]): Promise<void> {
    const found = await this.query({ kinds: [CHAT_KINDS.set], authors: [...creators], "#d": TEAM_SLOTS });
    this.lists.takeTeams(
      creators,
      found.map(({ event }) => event),
    );
  }

  private async followFriends(): Promise<void> {
    const { friends } = this.lists.entries;
    this.connected().link.send("FRIENDS", friends);
    await this.loadTeams([this.key, ...friends]);
    await this.loadProfiles();
  }

  /**
   * Loads history backwards from the arrival number `before`, until it has a full page of messages from friends and
   * teams as well as every message newer than `seen`. Messages from other users do not count towards the page.
   */
  private async loadPages(before: number, seen: number): Promise<void> {
    let wanted = PAGE;
    for (let pages = 0; pages < MAX_PAGES && (wanted > 0 || before > seen); pages++) {
      const found = await this.query({ kinds: [CHAT_KINDS.wrap], limit: PAGE, before });
      const next = Math.min(before, ...found.map(({ number }) => number));
      if (next === before) {
        this.hasEarlier = false;
        break;
      }
      for (const each of found) {
        const message = this.keep(each);
        if (message && (this.lists.trusts(message.from) || this.teamOf(message.conversation))) wanted--;
        // Decrypting a message takes milliseconds, so yield to keep the user interface responsive.
        await sleep(0);
      }
      before = next;
      this.oldest = Math.min(next, this.oldest);
    }
    await this.loadProfiles();
  }

  /** Loads the profile of every chat key that may be displayed. Each key is looked up only once. */
  private async loadProfiles(): Promise<void> {
    const { entries, teams } = this.lists;
    const keys = [
      ...entries.friends,
      ...entries.blocked,
      ...teams.flatMap(({ members }) => members),
      ...[...this.messages.values()].map(({ from, conversation }) => (from === conversation ? from : this.key)),
    ];
    const unknown = [...new Set(keys)].filter((key) => !this.accounts.has(key) && !key.includes("-"));
    for (let at = 0; at < unknown.length; at += PAGE) {
      const authors = unknown.slice(at, at + PAGE);
      this.takeProfiles(await this.query({ kinds: [CHAT_KINDS.profile], authors }));
      for (const key of authors) this.accounts.set(key, this.accounts.get(key));
    }
  }

  private takeProfiles(found: readonly Found[]): void {
    for (const { event } of found.slice(0, PAGE)) {
      const account = verifyEvent(event) ? accountOf(event, this.options) : undefined;
      if (account !== undefined) this.accounts.set(event.pubkey, account);
    }
  }

  private hear(found: Found): void {
    const { friends } = this.lists.entries;
    if (found.event.kind === CHAT_KINDS.wrap) this.keep(found);
    else this.lists.take(found.event);
    if (this.state === "ready") this.seen = Math.max(this.seen, found.number);
    const isChanged = `${friends}` !== `${this.lists.entries.friends}`;
    this.options.onChange();
    // A failure can be ignored, because everything is reloaded on the next connection.
    (isChanged ? this.followFriends() : this.loadProfiles()).then(this.options.onChange, () => undefined);
  }

  private keep(found: Found): Message | undefined {
    const message = openMessage(found, this.options.secret, this.key);
    if (message === undefined && this.unreadable.size < MAX_MESSAGES) this.unreadable.add(found.event.id);
    // A message that is delivered again in a new gift wrap keeps its original position.
    if (message === undefined || message.number > (this.messages.get(message.id)?.number ?? NEWEST)) return undefined;
    this.messages.set(message.id, message);
    if (this.messages.size <= MAX_MESSAGES) return message;
    const all = this.sorted();
    this.messages.delete((all.find(({ from }) => !this.lists.trusts(from)) ?? (all[0] as Message)).id);
    return message;
  }

  /**
   * Adds an entry to the friend list or block list, or removes it. The list is reloaded first, because another device
   * may have changed it.
   */
  private edit(name: ListName, entry: string, isListed: boolean): Promise<void> {
    const edited = this.edits.then(async () => {
      await this.loadLists();
      const entries = this.lists.entries[name];
      if (entries.includes(entry) === isListed) return;
      const event = this.lists.listEvent(name, isListed ? [...entries, entry] : entries.filter((it) => it !== entry));
      await this.connected().publish(event);
      this.hear({ event, number: 0 });
    });
    this.edits = edited.catch(() => undefined);
    return edited;
  }

  private async writeTeam(name: string, members: readonly string[], id: string | undefined): Promise<string> {
    await this.loadTeams([this.key]);
    const event = this.lists.teamEvent(name, members, id);
    await this.connected().publish(event);
    this.hear({ event, number: 0 });
    return `${this.key}-${event.tags[1]?.[1]}`;
  }

  /**
   * Sends a message to each recipient, and then stores a copy for this user on the Nostr relay. Returns the number of
   * failed deliveries, or throws if all of them fail.
   */
  private async post(readers: readonly string[], text: string, tags: string[][]): Promise<number> {
    const wrap = wrapper(this.options.secret, text, [...readers.map((key) => ["p", key]), ...tags]);
    const rejections: unknown[] = [];
    for (const reader of readers) {
      await this.connected()
        .publish(wrap(reader))
        .catch((error: unknown) => rejections.push(error));
    }
    if (rejections.length > 0 && rejections.length === readers.length) throw rejections[0];
    await this.connected().publish(wrap(this.key));
    return rejections.length;
  }

  private async query(...filters: readonly Query[]): Promise<readonly Found[]> {
    return this.connected().query(...filters);
  }

  private connected(): ChatLink {
    if (this.link === undefined) throw new ChatError("UNAVAILABLE");
    return this.link;
  }
}
