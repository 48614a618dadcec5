import type { Attempt } from "../../protocol/api/live";

/** The number of pages that are remembered for one player. */
const MAX_PAGES = 16;

/** Recognizes the attempts that one player's pages have abandoned, even if the later attempt has closed since. */
export class AttemptOrder {
  /** The highest number of each page, with the most recently admitted page last. */
  private readonly highest = new Map<string, number>();

  /** Records an attempt, and returns true if it is later than all others of its page. */
  admit({ page, number }: Attempt): boolean {
    if (number <= (this.highest.get(page) ?? -1)) return false;
    this.highest.delete(page);
    this.highest.set(page, number);
    if (this.highest.size > MAX_PAGES) this.highest.delete(this.highest.keys().next().value as string);
    return true;
  }
}
