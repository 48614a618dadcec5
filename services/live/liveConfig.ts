import * as z from "zod";
import type { Listening } from "../../runtime/http/listen";
import { portSetting } from "../site/sharedSettings";

/** Schema of the referee's own settings. */
export const liveSettings = z.strictObject({
  maxRooms: z
    .int("expected a whole number")
    .min(1, "must be at least 1")
    .max(500, "must be at most 500")
    .default(150)
    .describe(
      "Number of matches that can be unfinished at once on each machine. The referee uses one core, and also " +
        "refuses new matches while it is overloaded.",
    ),
});

export const liveSection = liveSettings
  .extend({ port: portSetting })
  .prefault({})
  .describe("The referee of real-time matches (docs/specification/services/live.md).");

/** Configuration of the referee of real-time matches. It has no key and no database. */
export interface LiveConfig extends Readonly<z.output<typeof liveSettings>>, Listening {
  /** The file with the secret that signs the site's tokens. */
  readonly tokenSecretFile: string;
  /** This machine's position among the site's web machines, which the reverse proxy routes by. Defaults to 1. */
  readonly machine?: number;
  /** The URL of the sequencer. */
  readonly sequencer: string;
  /** The URL of the web server, which supplies the games and layer 1's time. */
  readonly web: string;
}
