import * as z from "zod";
import type { ChatRealm } from "../../protocol/nostr/chat";
import { httpUrl } from "../../relayer/config/valueSchemas";
import type { VisitorRpcConfig } from "../../runtime/chain/endpoints/visitorRpc";
import type { SharesDisk } from "../../runtime/files/diskReserve";
import type { StoreLocation } from "../../runtime/sql/sqlEngine";
import { portSetting } from "../site/sharedSettings";

const count = z.int("expected a whole number").min(1).max(1_000);

/** Schema of the service's own settings. */
export const nostrSettings = z.strictObject({
  connections: z
    .int("expected a whole number")
    .min(1)
    .max(10_000)
    .default(2_000)
    .describe("Maximum number of connections, including those for chat."),
  visitors: count.default(250).describe("Maximum number of visitors in the 3D world."),
  connectionsPerClient: count
    .default(32)
    .describe(
      "Maximum number of connections from one client. All clients at one IP address can have eight times as many.",
    ),
  messageMegabytes: z
    .int("expected a whole number")
    .min(1)
    .default(2_000)
    .describe(
      "Maximum total size of the stored messages, in megabytes. Any excess is deleted from the IP networks that " +
        "have stored the most.",
    ),
  names: z
    .array(z.string().regex(/^[a-z0-9.-]+$/, "expected a host name in lower case, such as play.example"))
    .default([])
    .describe("Host names at which visitors reach the site. Defaults to the host of `origin`."),
  joins: z
    .array(httpUrl)
    .max(16)
    .default([])
    .describe("Other sites, such as https://play.example, on whose relays the key server also responds to requests."),
  keyFile: z
    .string()
    .min(1)
    .optional()
    .meta({
      description:
        "Path of the key server's secret key, which is created on the first start. Defaults to " +
        "nostr/key-server.key in `directory`. Back it up, because the files that were encrypted for this site and " +
        "the secrets in its databases cannot be decrypted without it. Sites that share a database or a load " +
        "balancer need the same key.",
      example: "keys/key-server.key",
    }),
});

export const nostrSection = nostrSettings
  .extend({ port: portSetting })
  .prefault({})
  .describe(
    "The Nostr relay, which carries chat and the positions of visitors in the 3D world. It also runs the key server " +
      "for token-gated files.",
  );

export interface NostrConfig extends Readonly<z.output<typeof nostrSettings>> {
  /** Path of the key server's secret key file, which is created if it does not exist. */
  readonly keyFile: string;
  /** Trusted reverse proxies. */
  readonly proxies: readonly string[];
  /** The file with the secret that signs the site's tokens. Without it, every client is anonymous, and may chat. */
  readonly tokenSecretFile?: string | undefined;
  readonly chainId: number;
  /** Address of `GameAssets`. */
  readonly assets: string;
  /** How layer 1 is read. The endpoint can also be a site's `/rpc`. */
  readonly visitorRpc: VisitorRpcConfig;
  /** Base URL of the server that provides the `/rollup` API, which is either a sequencer or a site. */
  readonly sequencer: string;
}

/** Configuration of a Nostr relay that also stores events, as a site's relay does. */
export interface StorageConfig extends ChatRealm, SharesDisk, Pick<NostrConfig, "messageMegabytes"> {
  readonly store: StoreLocation;
  /** A folder on the disk whose reserve stored events must not use. */
  readonly directory: string;
}
