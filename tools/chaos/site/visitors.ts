import { pause } from "../../../sdk/chain/pause";
import type { Actor } from "../actors/actor";
import { friends } from "./friends";
import { guests, leaver } from "./newPlayers";
import { saver } from "./saver";
import { players, studio } from "./studio";
import type { Step, Visit } from "./visit";

/** Kinds of promises that every run must have. */
export const SERVED = ["gift", "upload", "login", "message", "plan"] as const;

/** Users of the site's services. All their requests go through the web process. */
export class Visitors {
  /** Number of failed steps, by user and code. */
  readonly rejections = new Map<string, number>();

  private constructor(private readonly users: Readonly<Record<string, readonly [step: Step, everyMs: number]>>) {}

  /** @param game Number of a game of `actors.developer`. */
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
      for (; !signal.aborted; await pause(everyMs, signal)) {
        await step().catch((error: Error & { readonly code?: string }) => {
          const key = `${name} ${error.code ?? error.name}`;
          this.rejections.set(key, (this.rejections.get(key) ?? 0) + 1);
        });
      }
    });
    await Promise.all(lives);
  }
}
