import type { Server } from "../../../sdk/site/server";
import { fetchFrom } from "../actors/actor";
import type { ChaosNetwork } from "../network";
import type { Promises } from "./promises";

/** The surroundings of a user of the site. */
export interface Visit {
  readonly network: ChaosNetwork;
  readonly promises: Promises;
  /** Aborts after the audit. */
  readonly signal: AbortSignal;
}

/** One action of a user, which is repeated. It throws if the site does not serve it. */
export type Step = () => Promise<void>;

/** Returns the site as one of 256 network addresses reaches it. */
export const serverFor = ({ origin }: ChaosNetwork, visitor: number): Server => ({
  origin,
  fetcher: fetchFrom(`192.0.2.${visitor % 256}`),
});
