import * as z from "zod/mini";
import { MAX_CHAT_LENGTH, parseJson } from "../../protocol/nostr/nostr";
import { shorten } from "../../protocol/shorten";
import type { Chat } from "./chat";
import { ChatError } from "./chatError";

/** The IDs of the preset chat phrases. The web app displays each phrase in the reader's language. */
export const PHRASES = ["hello", "luck", "nice", "oops", "thanks", "goodGame"] as const;
export type Phrase = (typeof PHRASES)[number];
const MAX_LINES = 50;

/**
 * The format of a table chat frame. `allows` indicates whether the sender allows free text, and `asks` requests that
 * the recipient reply with its own setting.
 */
const frameSchema = z.object({
  table: z.string(),
  time: z.number(),
  allows: z.boolean(),
  asks: z.optional(z.boolean()),
  phrase: z.optional(z.string()),
  text: z.optional(z.string()),
});
type Said = Pick<z.output<typeof frameSchema>, "text" | "asks"> & { readonly phrase?: Phrase | undefined };

/** A line of the chat. It has neither a phrase nor a text if the sender used a phrase that this version lacks. */
export interface Line extends Said {
  readonly account: string;
}

/** Another player at the table who has enabled chat. */
interface Neighbour {
  readonly account: string;
  allows: boolean;
  /** The timestamp of the last frame received from this player. It prevents the Nostr relay from replaying frames. */
  time: number;
}

/**
 * The chat at one game table. Players who are not friends can exchange preset phrases, and can send free text only
 * after both have allowed it.
 */
export class TableTalk {
  lines: readonly Line[] = [];
  allows = false;
  readonly neighbours = new Map<string, Neighbour>();
  private time = 0;

  /** @param seats The address of this player's account, and the addresses of the other players. */
  constructor(
    private readonly chat: Chat,
    private readonly table: string,
    private readonly seats: { readonly own: string; readonly others: readonly string[] },
    private readonly onChange: () => void,
  ) {}

  /** Looks up the other players' chat keys, and requests each player's setting for free text. */
  async greet(): Promise<void> {
    for (const account of this.seats.others) {
      const key = await this.chat.keyOf(account);
      if (key !== undefined && !this.neighbours.has(key)) this.neighbours.set(key, { account, allows: false, time: 0 });
    }
    this.onChange();
    await this.send([...this.neighbours.keys()], { asks: true });
  }

  /**
   * Returns true if both this player and the owner of `key` allow free text. Friends always allow it for each other.
   */
  takesText(key: string): boolean {
    return this.allowsTo(key) && this.neighbours.get(key)?.allows === true;
  }

  async allow(allows: boolean): Promise<void> {
    this.allows = allows;
    this.onChange();
    await this.send([...this.neighbours.keys()], {});
  }

  /**
   * Sends a preset phrase to all players, or free text to the players with whom it is allowed. Returns false if nobody
   * received the message.
   */
  async say(said: { readonly phrase: Phrase } | { readonly text: string }): Promise<boolean> {
    if ("text" in said && (said.text.trim() === "" || said.text.length > MAX_CHAT_LENGTH)) {
      throw new ChatError("BAD_TEXT");
    }
    const keys = [...this.neighbours.keys()].filter((key) => "phrase" in said || this.takesText(key));
    const isHeard = await this.send(keys, said);
    if (isHeard) this.add({ account: this.seats.own, ...said });
    return isHeard;
  }

  /** Handles an incoming table chat frame. Call it with the arguments of `ChatOptions.onLine`. */
  async hear(from: string, json: string): Promise<void> {
    const frame = parseJson(frameSchema, json);
    if (frame?.table !== this.table) return;
    // A player may have enabled chat after joining the table, so look up the keys again.
    if (!this.neighbours.has(from) && frame.asks && this.neighbours.size < this.seats.others.length) await this.greet();
    const neighbour = this.neighbours.get(from);
    if (neighbour === undefined || frame.time <= neighbour.time) return;
    neighbour.allows = frame.allows;
    neighbour.time = frame.time;
    const { phrase, text } = frame;
    if (phrase !== undefined) {
      this.add({ account: neighbour.account, phrase: PHRASES.find((known) => known === phrase) });
    } else if (text !== undefined && this.takesText(from)) {
      this.add({ account: neighbour.account, text: shorten(text, MAX_CHAT_LENGTH) });
    } else this.onChange();
    if (frame.asks) await this.send([from], {});
  }

  private allowsTo(key: string): boolean {
    return this.allows || this.chat.lists.trusts(key);
  }

  private add(line: Line): void {
    this.lines = [...this.lines, line].slice(-MAX_LINES);
    this.onChange();
  }

  private async send(keys: readonly string[], said: Said): Promise<boolean> {
    const { table, chat } = this;
    const time = Math.max(Date.now(), this.time + 1);
    this.time = time;
    const sent = keys
      .filter((key) => !chat.lists.entries.blocked.includes(key))
      .map((key) => chat.sendLine(key, JSON.stringify({ table, time, allows: this.allowsTo(key), ...said })));
    return (await Promise.all(sent)).includes(true);
  }
}
