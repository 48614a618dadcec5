import type { LocalNetwork } from "./network";
import type { LocalTokens } from "./tokens";

/** A running local network, for a function that fills it with examples. These run one after the other. */
export interface Seeding {
  readonly network: LocalNetwork;
  readonly tokens: LocalTokens;
  /** Gives an address the faucet's coins and tokens. */
  fund(address: string): Promise<void>;
  /** Builds the town, once. */
  seedTown(): Promise<void>;
}
