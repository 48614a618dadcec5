import type { TextStore } from "../../chain/journal";

const KEY = "unfinished-game";

/** A move of a game that runs in the browser. */
export interface SavedMove {
  readonly seat: number;
  readonly move: string;
  readonly note?: string | undefined;
}

interface Saved {
  readonly name: string;
  readonly level?: string | undefined;
  readonly moves: readonly SavedMove[];
}

/** Keeps the moves of the game that runs in this tab, so that it goes on after a reload. */
export class UnfinishedGame {
  /** @param name Identifies the rules and the start of the game. The moves of any other game are ignored. */
  constructor(
    private readonly storage: TextStore,
    private readonly name: string,
  ) {}

  read(): Omit<Saved, "name"> {
    try {
      const saved = JSON.parse(this.storage.getItem(KEY) ?? "") as Saved;
      return saved.name === this.name && Array.isArray(saved.moves) ? saved : { moves: [] };
    } catch {
      return { moves: [] };
    }
  }

  write(game: Omit<Saved, "name">): void {
    try {
      this.storage.setItem(KEY, JSON.stringify({ ...game, name: this.name }));
    } catch {
      // If the storage is full, the game still goes on in the open page.
    }
  }

  clear(): void {
    this.write({ moves: [] });
  }
}
