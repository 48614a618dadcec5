import type { PublishedRun } from "../../../../../protocol/api/daily";
import type { TextStore } from "../../../chain/journal";
import { parseStored } from "../../../ui/storedJson";

const KEY = "unsavedRuns";
const SAVED_KEY = "savedRuns";
const FINAL_CODES = ["WRONG_DAY", "ILLEGAL_MOVE", "RUN_TOO_LONG", "RUN_UNFINISHED", "RULES_FAILED"];

export interface FinishedRun extends Pick<PublishedRun, "day" | "seed" | "log" | "score"> {
  readonly gameId: number;
}

interface StoredRun extends FinishedRun {
  readonly player: string | undefined;
}

type Challenge = Pick<FinishedRun, "gameId" | "seed">;

/** Returns true if the site has rejected a run for a reason that a retry cannot change. */
export const isFinalRejection = (error: unknown): boolean =>
  FINAL_CODES.includes((error as { readonly code?: string } | undefined)?.code ?? "");

/**
 * Keeps a player's best run of each challenge in browser storage until the site has accepted it. A run that was played
 * without an account belongs to the player who signs in next.
 */
export class UnsavedRuns {
  /** @param player The address of the signed-in player, if there is one. */
  constructor(
    private readonly storage: TextStore,
    private readonly player: string | undefined,
  ) {}

  best(challenge: Challenge): FinishedRun | undefined {
    const own = this.read().filter((run) => this.isOwn(run, challenge));
    return own.sort((a, b) => b.score - a.score)[0];
  }

  /** Stores a run if it is the best one, which also deletes the runs of earlier days. Returns the best run. */
  keep(run: FinishedRun): FinishedRun {
    const best = this.best(run);
    if (best !== undefined && best.score >= run.score) return best;
    const others = this.read().filter((other) => other.day >= run.day && !this.isOwn(other, run));
    this.write([...others, { ...run, player: this.player }]);
    return run;
  }

  /**
   * Sends a run, and deletes it once the site has accepted it or rejected it permanently.
   * @param send Resolves to undefined if it has not sent the run.
   */
  async submit<Result>(run: FinishedRun, send: () => Promise<Result | undefined>): Promise<Result | undefined> {
    // A better run may have been stored while the request was pending.
    const forget = () => this.write(this.read().filter((other) => !this.isOwn(other, run) || other.score > run.score));
    try {
      const result = await send();
      if (result === undefined) return undefined;
      forget();
      this.keepSaved(run);
      return result;
    } catch (error) {
      if (isFinalRejection(error)) forget();
      throw error;
    }
  }

  /** Returns the best run that the site has accepted from this browser. The site publishes it only when the day ends. */
  saved(challenge: Challenge): FinishedRun | undefined {
    return this.readSaved().find((run) => this.isOwn(run, challenge));
  }

  private keepSaved(run: FinishedRun): void {
    if ((this.saved(run)?.score ?? -Infinity) >= run.score) return;
    const others = this.readSaved().filter((other) => other.day >= run.day && !this.isOwn(other, run));
    this.write([...others, { ...run, player: this.player }], SAVED_KEY);
  }

  private isOwn(run: StoredRun, { gameId, seed }: Challenge): boolean {
    return run.gameId === gameId && run.seed === seed && (run.player === undefined || run.player === this.player);
  }

  private read(): readonly StoredRun[] {
    return parseStored(this.storage.getItem(KEY) ?? "[]");
  }

  private readSaved(): readonly StoredRun[] {
    return parseStored(this.storage.getItem(SAVED_KEY) ?? "[]");
  }

  private write(runs: readonly StoredRun[], key = KEY): void {
    try {
      this.storage.setItem(key, JSON.stringify(runs));
    } catch {
      // If the storage is full, the run can still be submitted from the open page.
    }
  }
}
