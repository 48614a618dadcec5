import * as z from "zod/mini";
import { MAX_CHAT_LENGTH, parseJson } from "../../protocol/nostr/nostr";
import type { Chat } from "./chat";
import { ChatError } from "./chatError";

/** The fixed phrases. A page shows each in its reader's language. */
export const PHRASES = ["hello", "luck", "nice", "oops", "thanks", "goodGame"] as const;
export type Phrase = (typeof PHRASES)[number];
const MAX_LINES = 50;

/** Each frame says if its author allows text. `asks` wants the other's answer to that. */
const frameSchema = z.object({
  ...{ table: z.string(), time: z.number(), allows: z.boolean(), asks: z.optional(z.boolean()) },
  ...{ phrase: z.optional(z.enum(PHRASES)), text: z.optional(z.string().check(z.maxLength(MAX_CHAT_LENGTH))) },
});
type Said = Pick<z.output<typeof frameSchema>, "phrase" | "text" | "asks">;

export interface Line extends Said {
  readonly account: string;
}

/** A player at the table who has turned chat on. */
interface Neighbour {
  readonly account: string;
  allows: boolean;
  /** Time of its last frame: a relay cannot repeat one. */
  time: number;
}

/** The talk at one table. Strangers exchange fixed phrases, and text only once both allow it. */
export class TableTalk {
  lines: readonly Line[] = [];
  allows = false;
  readonly neighbours = new Map<string, Neighbour>();
  private time = 0;

  /** @param seats The own account, and those of the other players. */
  constructor(
    private readonly chat: Chat,
    private readonly table: string,
    private readonly seats: { readonly own: string; readonly others: readonly string[] },
    private readonly onChange: () => void,
  ) {}

  /** Finds the other players' keys, and asks them if they allow text. */
  async greet(): Promise<void> {
    for (const account of this.seats.others) {
      const key = await this.chat.keyOf(account);
      if (key !== undefined && !this.neighbours.has(key)) this.neighbours.set(key, { account, allows: false, time: 0 });
    }
    this.onChange();
    await this.send([...this.neighbours.keys()], { asks: true });
  }

  /** True if text passes between this player and a key. Friends allow it to each other. */
  takesText(key: string): boolean {
    return this.allowsTo(key) && this.neighbours.get(key)?.allows === true;
  }

  async allow(allows: boolean): Promise<void> {
    this.allows = allows;
    this.onChange();
    await this.send([...this.neighbours.keys()], {});
  }

  /** Says a phrase to all, or a text to those who take it. False if nobody has got it. */
  async say(said: { readonly phrase: Phrase } | { readonly text: string }): Promise<boolean> {
    if ("text" in said && (said.text.trim() === "" || said.text.length > MAX_CHAT_LENGTH))
      throw new ChatError("BAD_TEXT");
    const keys = [...this.neighbours.keys()].filter((key) => "phrase" in said || this.takesText(key));
    const isHeard = await this.send(keys, said);
    if (isHeard) this.add({ account: this.seats.own, ...said });
    return isHeard;
  }

  /** Takes what `ChatOptions.onLine` gets. */
  async hear(from: string, json: string): Promise<void> {
    const frame = parseJson(frameSchema, json);
    if (frame?.table !== this.table) return;
    // A player may turn chat on at the table.
    if (!this.neighbours.has(from) && frame.asks && this.neighbours.size < this.seats.others.length) await this.greet();
    const neighbour = this.neighbours.get(from);
    if (neighbour === undefined || frame.time <= neighbour.time) return;
    [neighbour.allows, neighbour.time] = [frame.allows, frame.time];
    const { phrase, text } = frame;
    if (phrase !== undefined) this.add({ account: neighbour.account, phrase });
    else if (text !== undefined && this.takesText(from)) this.add({ account: neighbour.account, text });
    else this.onChange();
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
    const time = (this.time = Math.max(Date.now(), this.time + 1));
    const sent = keys
      .filter((key) => !chat.lists.entries.blocked.includes(key))
      .map((key) => chat.sendLine(key, JSON.stringify({ table, time, allows: this.allowsTo(key), ...said })));
    return (await Promise.all(sent)).includes(true);
  }
}
