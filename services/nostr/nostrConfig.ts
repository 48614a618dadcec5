import * as z from "zod";
import type { ChatRealm } from "../../protocol/nostr/chat";
import { httpUrl } from "../../relayer/config/configSchema";
import type { VisitorRpcConfig } from "../../runtime/chain/endpoints/visitorRpc";
import type { SharesDisk } from "../../runtime/files/diskReserve";
import type { StoreLocation } from "../../runtime/sql/sqlEngine";
import { portSetting } from "../site/sharedSettings";

const count = z.int("expected a whole number").min(1).max(1_000);

/** Schema of the service's own settings, documented in `../config.example.yaml`. */
export const nostrSettings = z.strictObject({
  connections: z.int("expected a whole number").min(1).max(10_000).default(2_000),
  visitors: count.default(250),
  connectionsPerClient: count.default(32),
  messageMegabytes: z.int("expected a whole number").min(1).default(2_000),
  names: z
    .array(z.string().regex(/^[a-z0-9.-]+$/, "expected a host name in lower case, such as play.example"))
    .default([]),
  joins: z.array(httpUrl).max(16).default([]),
  keyFile: z.string().min(1).optional(),
});

export const nostrSection = nostrSettings.extend({ port: portSetting }).prefault({});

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
