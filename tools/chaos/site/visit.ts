import type { Server } from "../../../sdk/site/server";
import { fetchFrom } from "../actors/actor";
import type { ChaosNetwork } from "../network";
import type { Promises } from "./promises";

/** The context in which a simulated user of the site runs. */
export interface Visit {
  readonly network: ChaosNetwork;
  readonly promises: Promises;
  /** Aborts after the audit. */
  readonly signal: AbortSignal;
}

/** One action that a simulated user repeats. It throws if the site fails to serve the request. */
export type Step = () => Promise<void>;

/**
 * Returns a connection to the site whose requests appear to come from one of 256 IP addresses, selected by `visitor`.
 */
export const serverFor = ({ origin }: ChaosNetwork, visitor: number): Server => ({
  origin,
  fetcher: fetchFrom(`192.0.2.${visitor % 256}`),
});
