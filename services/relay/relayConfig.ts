import { z } from "zod";
import { httpUrl } from "../../relayer/config/configSchema";

const count = z.int("give a whole number").min(1).max(1_000);

/** Schema of the service's own settings, documented in `../config.example.yaml`. */
export const relaySettings = z.strictObject({
  visitors: count.default(250),
  connectionsPerAddress: count.default(8),
  names: z.array(z.string().regex(/^[a-z0-9.-]+$/, "give a host name in lower case, such as play.example")).default([]),
  joins: z.array(httpUrl).max(16).default([]),
  keyFile: z.string().min(1).optional(),
});

export interface RelayConfig extends Readonly<z.output<typeof relaySettings>> {
  /** File of the key host's secret key; made if it is missing. */
  readonly keyFile: string;
  /** Trusted reverse proxies. */
  readonly proxies: readonly string[];
  readonly chainId: number;
  /** Address of `GameAssets`. */
  readonly assets: string;
  /** URL of an RPC endpoint of layer 1, such as a site's `/rpc`. */
  readonly endpoint: string;
  /** URL below which `/rollup` is served: a sequencer's or a site's. */
  readonly sequencer: string;
}
