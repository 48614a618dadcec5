import { sleep } from "../../../sdk/sleep";
import type { Actor } from "../actors/actor";
import { friends } from "./friends";
import { guests, leaver } from "./newPlayers";
import { saver } from "./saver";
import { players, studio } from "./studio";
import type { Step, Visit } from "./visit";

/** The kinds of service guarantees that every run must record at least once. */
export const SERVED = ["gift", "upload", "login", "message", "plan"] as const;

/** Simulated users of the site's services. All their requests go through the web server. */
export class Visitors {
  /** Number of failed steps, keyed by user name and error code. */
  readonly rejections = new Map<string, number>();

  private constructor(private readonly users: Readonly<Record<string, readonly [step: Step, everyMs: number]>>) {}

  /**
   * Sets up all simulated users.
   * @param game ID of a game that belongs to `actors.developer`.
   */
  static async start(visit: Visit, actors: Record<"developer" | "saver", Actor>, game: number): Promise<Visitors> {
    return new Visitors({
      guests: [guests(visit), 8_000],
      leaver: [await leaver(visit), 5_000],
      studio: [studio(visit, actors.developer, game), 10_000],
      players: [await players(visit, game), 6_000],
      friends: [await friends(visit), 4_000],
      saver: [await saver(visit, actors.saver), 20_000],
    });
  }

  /** Repeats each user's step until `signal` aborts. */
  async run(signal: AbortSignal): Promise<void> {
    const lives = Object.entries(this.users).map(async ([name, [step, everyMs]]) => {
      for (; !signal.aborted; await sleep(everyMs, signal)) {
        await step().catch((error: Error & { readonly code?: string }) => {
          const key = `${name} ${error.code ?? error.name}`;
          this.rejections.set(key, (this.rejections.get(key) ?? 0) + 1);
        });
      }
    });
    await Promise.all(lives);
  }
}
