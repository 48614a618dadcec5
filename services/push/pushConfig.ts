import * as z from "zod";
import type { Listening } from "../../runtime/http/listen";
import type { StoreLocation } from "../../runtime/sql/sqlEngine";
import { portSetting } from "../site/sharedSettings";
import { pushHosts } from "./pushEndpoint";

export const pushSection = z
  .strictObject({
    port: portSetting,
    hosts: pushHosts.describe(
      "The browser vendors' push services to which the site may send. `*.` allows all subdomains, and a path that " +
        "ends in `/` allows only the URLs below it. Your list replaces the default, so keep its entries when you " +
        "add a host.",
    ),
  })
  .prefault({})
  .describe(
    "The push service, which notifies players of their turns and of accepted invitations " +
      "(docs/specification/services/push.md).",
  );

/** Configuration of the push service. It contains no key that can spend funds. */
export interface PushConfig extends Listening {
  readonly store: StoreLocation;
  /** The file from which the key that encrypts the secrets in the store is derived. */
  readonly secretsKeyFile: string;
  /** The web server's database of invitations. */
  readonly invitations: StoreLocation;
  /** The push services to which notifications may be sent. See `findPushHost`. */
  readonly hosts: readonly string[];
  /** The origin at which players reach the web app. */
  readonly origin: string | undefined;
  /** URLs of the sequencer, and of the site's web server and indexer. */
  readonly sequencer: string;
  readonly web: string;
  readonly indexer: string;
  /** Reverse proxies whose `X-Forwarded-For` is trusted. */
  readonly proxies: readonly string[];
  readonly tokenSecretFile?: string | undefined;
}
