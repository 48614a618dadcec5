import * as z from "zod";
import { keySchema } from "../../relayer/config/keySchema";
import type { Listening } from "../../runtime/http/listen";
import { LOOPBACK } from "./sharedSettings";

export const ROLES = ["proxy", "web", "sequencer"] as const;

/** Schema of `machines`. */
export const machinesSchema = z
  .array(
    z.strictObject({
      address: z
        .union([z.ipv4(), z.ipv6()], "expected the machine's IP address in your private network")
        .describe("The machine's IP address in your private network."),
      roles: z
        .array(z.enum(ROLES, `expected one of ${ROLES.join(", ")}`))
        .min(1, "must list at least one role")
        .describe(
          "The role `proxy` faces the internet, `sequencer` runs a sequencer, and `web` runs all other services.",
        ),
      keeper: z
        .strictObject({ sender: keySchema.describe("Key of this machine's keeper, which no other keeper uses.") })
        .optional()
        .describe("The first web machines can each have a keeper."),
    }),
  )
  .max(32)
  .prefault([]);

/** One of the machines that run a site together. */
export type Machine = z.output<typeof machinesSchema>[number];
export type Role = (typeof ROLES)[number];

/** Where a site's servers run, as seen from this machine. */
export interface Layout {
  /** Empty if the site has only one machine. */
  readonly machines: readonly Machine[];
  /** This machine's entry in `machines`. */
  readonly machine: Machine | undefined;
  readonly roles: readonly Role[];
  /** The address of the servers that only this machine's processes use. */
  readonly localHost: string;
  /** The web servers of all machines, in the order in which they take over the lobby and the Nostr relay. */
  readonly webServers: readonly Listening[];
  /** The referees of real-time matches, one beside each web server and in the same order. */
  readonly referees: readonly Listening[];
  /** The site's own sequencers on all machines. */
  readonly sequencers: readonly Listening[];
  /** This machine's sequencer, if it runs one. */
  readonly sequencer: Listening | undefined;
  /** Where this machine's reverse proxy passes connections to the leading sequencer, if its services need that. */
  readonly leader: Listening | undefined;
  /** The port at which each machine reports its settings to `doctor`. */
  readonly reportPort: number;
  /** True if this machine's indexer follows the chains. */
  readonly follows: boolean;
  /** True if this machine pays the sequencer bond and registers the games on the site's first start. */
  readonly launches: boolean;
}

/** Returns the address that a server listens on, given its `host` setting. */
export const hostOn = ({ localHost }: Layout, host = LOOPBACK): string => (host === LOOPBACK ? localHost : host);
