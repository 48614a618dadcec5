import { resolve } from "node:path";
import * as z from "zod";
import type { Network } from "../../protocol/api/siteNetwork";
import { TOTAL_CALLS_PER_SECOND, type VisitorRpcConfig } from "../../runtime/chain/endpoints/visitorRpc";
import { trustedProxies } from "../../runtime/config/trustedProxies";
import type { Listening } from "../../runtime/http/listen";
import type { StoreLocation } from "../../runtime/sql/sqlEngine";
import { BUILD_FOLDER } from "../../runtime/installation";
import { WEB_PORT, hostSetting, portNumber } from "../site/sharedSettings";

/** Folder of the built web app, both in a checkout and in a release archive. */
export const WEB_APP_DIRECTORY = resolve(BUILD_FOLDER, "web");

/** Schema of the web process's own settings, documented in `../config.example.yaml`. */
export const webSettings = z.strictObject({
  proxies: trustedProxies,
  appDirectory: z.string().min(1).optional(),
  callsPerSecond: z.int("expected a whole number").min(3, "must be at least 3").default(20),
  totalCallsPerSecond: z.int("expected a whole number").min(20, "must be at least 20").default(TOTAL_CALLS_PER_SECOND),
  sockets: z.int("expected a whole number").min(100, "must be at least 100").optional(),
  passkeyDomain: z
    .string()
    .regex(/^([a-z0-9-]+\.)*[a-z][a-z0-9-]*$/, "expected a domain in lower case, such as example.com")
    .optional(),
  airdrops: z.string().min(1).optional(),
  tokenDifficulty: z
    .int("expected a whole number")
    .min(1, "must be at least 1")
    .max(50_000, "must be at most 50000")
    .default(5_000),
  tokensPerIp: z
    .int("expected a whole number")
    .min(1, "must be at least 1")
    .max(10_000, "must be at most 10000")
    .default(200),
});

/**
 * Returns the schema of the section `web`.
 * @param highestOffset The number of ports after `web.port` that the other services use by default.
 */
export const webSectionFor = (highestOffset: number) =>
  webSettings
    .extend({
      host: hostSetting,
      port: portNumber.max(65_535 - highestOffset).default(WEB_PORT),
      totalCallsPerSecond: webSettings.shape.totalCallsPerSecond.unwrap().optional(),
    })
    .prefault({});

export const webSection = webSectionFor(0);

/** Configuration of the web process. It has no private keys. */
export interface WebConfig extends Readonly<z.output<typeof webSettings>>, Listening {
  /** Folder of the built web app. */
  readonly appDirectory: string;
  /** The file with the secret that signs the site's tokens. Without it, every client counts as anonymous. */
  readonly tokenSecretFile?: string | undefined;
  /** The origin at which players reach the web app. */
  readonly origin?: string | undefined;
  /** The origin that serves user content. It requires `origin`. If absent, only the sample games are served. */
  readonly filesOrigin?: string | undefined;
  /** Returns the response to `GET /network`. */
  readonly network: () => Network;
  /** True if this site runs the sequencer. Another operator's sequencer never receives a client's token. */
  readonly ownsSequencer?: boolean;
  /** URLs of the other services. */
  readonly sequencer: string;
  readonly sponsor: string;
  readonly indexer: string;
  readonly files: string;
  /**
   * The file servers to use while the `files` service is unavailable, and the denylist that this site applies to their
   * content.
   */
  readonly fallback?: { readonly peers: readonly string[]; readonly denylist: readonly string[] };
  /** URL of the Nostr relay. If absent, `/nostr` is not served. */
  readonly nostr?: string;
  /** URL of the identity service. If absent, the login routes are not served. */
  readonly identity?: string;
  /** URL of the push service. If absent, `/push` is not served. */
  readonly push?: string;
  /** URL of the bots service. If absent, `/bots` is not served. */
  readonly bots?: string;
  /** URL of the referee of real-time matches. If absent, the lobby rejects tickets for real-time games. */
  readonly live?: string;
  /** The database of invitations and daily challenges. If absent, `/invitations` and `/daily` are not served. */
  readonly store?: StoreLocation;
  /** URL of the keeper. If absent, votes in secret polls are not relayed. */
  readonly keeper?: string;
  /** URL of an RPC endpoint of layer 1. */
  readonly rpcUrl: string;
  /** The addresses of the home chain's contracts that players need to withdraw and to finish games, in lower case. */
  readonly essentialContracts?: readonly string[];
  /** The other chains' endpoints and limits, by chain id. */
  readonly otherChains: Readonly<Record<string, VisitorRpcConfig>>;
}
