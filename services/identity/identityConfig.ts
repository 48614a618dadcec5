import * as z from "zod";
import { secureUrl } from "../../protocol/game/manifest";
import type { StoreLocation } from "../../runtime/sql/sqlEngine";
import { portSetting } from "../site/sharedSettings";

const text = z.string().min(1);

/** Schema of the service's own settings, documented in `../config.example.yaml`. */
export const identitySettings = z.strictObject({
  google: z
    .strictObject({ clientId: text, secretFile: text, issuer: secureUrl.default("https://accounts.google.com") })
    .optional(),
  apple: z
    .strictObject({
      clientId: text,
      teamId: text,
      keyId: text,
      secretFile: text,
      issuer: secureUrl.default("https://appleid.apple.com"),
    })
    .optional(),
});

export const identitySection = identitySettings.extend({ port: portSetting }).prefault({});

export interface IdentityConfig extends Readonly<z.output<typeof identitySettings>> {
  /** The origin of the web app. If absent, it is taken from the `Host` header of each request. */
  readonly origin?: string | undefined;
  readonly store: StoreLocation;
  /** The file from which the key that encrypts the secrets in the store is derived. */
  readonly secretsKeyFile: string;
  /** Trusted reverse proxies. */
  readonly proxies: readonly string[];
  /** The file with the secret that signs the site's tokens. Without it, every client counts as anonymous. */
  readonly tokenSecretFile?: string | undefined;
  readonly chainId: number;
  /** URL of the `files` service, which serves the games' manifests. */
  readonly files: string;
}
