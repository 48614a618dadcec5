import * as z from "zod";
import type { Listening } from "../../runtime/http/listen";
import type { StoreLocation } from "../../runtime/sql/sqlEngine";
import type { L2Venue } from "../../sdk/layer2/l2Domain";
import { portSetting } from "../site/sharedSettings";

/** Schema of the bots service's own settings. */
export const botsSettings = z.strictObject({
  maxSeats: z
    .int("expected a whole number")
    .min(40, "must be at least 40")
    .max(2_000, "must be at most 2000")
    .default(200)
    .describe(
      "Number of seats that the bots can hold at once, on all machines together. The players at one IP address " +
        "can use a quarter of them.",
    ),
});

export const botsSection = botsSettings
  .extend({ port: portSetting })
  .prefault({})
  .describe("The bots, which play against people at free tables (docs/specification/services/bots.md).");

/** Configuration of the bots service. Its keys control no funds. */
export interface BotsConfig extends Readonly<z.output<typeof botsSettings>>, Listening {
  /** Reverse proxies whose `X-Forwarded-For` is trusted. */
  readonly proxies: readonly string[];
  /** The file with the secret that signs the site's tokens. */
  readonly tokenSecretFile: string;
  /** The file with the secret from which the bots' keys are derived. */
  readonly keyFile: string;
  /** The file from which the key that encrypts the secrets in the store is derived. */
  readonly secretsKeyFile: string;
  readonly store: StoreLocation;
  readonly venue: L2Venue;
  /** True if this site runs the sequencer. Another operator's sequencer never receives a token. */
  readonly ownsSequencer: boolean;
  /** URLs of the other services. */
  readonly sequencer: string;
  readonly sponsor: string;
  readonly web: string;
}
