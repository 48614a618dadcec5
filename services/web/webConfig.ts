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

/** Schema of the web process's own settings. */
export const webSettings = z.strictObject({
  proxies: trustedProxies.meta({
    description:
      "IP addresses or CIDR ranges (such as 172.16.0.0/12) of the reverse proxies in front of the web server. " +
      "If a proxy is not listed, all of its visitors share the rate limits of one IP address.",
    example: ["127.0.0.1"],
  }),
  appDirectory: z.string().min(1).optional().meta({
    description: "Directory of the built web app. The default is the web app that comes with this release.",
    example: "dist/web",
  }),
  callsPerSecond: z
    .int("expected a whole number")
    .min(3, "must be at least 3")
    .default(20)
    .describe(
      "Maximum number of calls to /rpc per second from one client. Bursts can be 60 times as large. All clients " +
        "at one IP address can make six times as many calls.",
    ),
  totalCallsPerSecond: z.int("expected a whole number").min(20, "must be at least 20").default(TOTAL_CALLS_PER_SECOND),
  sockets: z
    .int("expected a whole number")
    .min(100, "must be at least 100")
    .optional()
    .meta({
      description:
        "Maximum number of WebSockets for live updates, and again for the lobby, on each machine. The default is " +
        "2000. If you raise it, raise `proxy.connections` in proportion.",
      example: 4_000,
    }),
  passkeyDomain: z
    .string()
    .regex(/^([a-z0-9-]+\.)*[a-z][a-z0-9-]*$/, "expected a domain in lower case, such as example.com")
    .optional()
    .meta({
      description:
        "Domain to which new passkeys are permanently bound. Defaults to the host name at which the web app is " +
        "opened. Set it to example.com if you serve the app at both example.com and www.example.com. Every " +
        "subdomain can request the players' keys, so you must trust all of them.",
      example: "example.com",
    }),
  airdrops: z
    .string()
    .min(1)
    .optional()
    .meta({
      description:
        "Directory of the Merkle tree files of airdrop rounds. It is read at startup, and users claim on the Earn " +
        "page.",
      example: "rounds",
    }),
  tokenDifficulty: z
    .int("expected a whole number")
    .min(1, "must be at least 1")
    .max(50_000, "must be at most 50000")
    .default(5_000)
    .describe(
      "Average number of attempts that a client needs for the proof of work that buys its client token. Each " +
        "attempt is 1,000 iterations of PBKDF2.",
    ),
  tokensPerIp: z
    .int("expected a whole number")
    .min(1, "must be at least 1")
    .max(10_000, "must be at most 10000")
    .default(200)
    .describe(
      "Number of client tokens that one IP address can buy per day at `tokenDifficulty`. Further ones are ten " +
        "times harder.",
    ),
});

/**
 * Returns the schema of the section `web`.
 * @param highestOffset The number of ports after `web.port` that the other services use by default.
 */
export const webSectionFor = (highestOffset: number) =>
  webSettings
    .extend({
      host: hostSetting,
      port: portNumber
        .max(65_535 - highestOffset)
        .default(WEB_PORT)
        .describe(
          "Port to listen on. By default, the monitoring server and the other services use the ports that follow it.",
        ),
      totalCallsPerSecond: webSettings.shape.totalCallsPerSecond
        .unwrap()
        .optional()
        .meta({
          description:
            "Maximum number of RPC calls per second that all services together make for visitors. It defaults to 200, " +
            "and is at most 20 without a spare RPC provider. See " +
            "docs/specification/services/web.md#the-visitors-rpc-budget.",
          example: TOTAL_CALLS_PER_SECOND,
        }),
    })
    .prefault({})
    .describe("The web server, which runs behind the reverse proxy.");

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
