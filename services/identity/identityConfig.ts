import * as z from "zod";
import { secureUrl } from "../../protocol/game/manifest";
import type { StoreLocation } from "../../runtime/sql/sqlEngine";
import { portSetting } from "../site/sharedSettings";

const text = z.string().min(1);

/** Schema of the service's own settings. */
export const identitySettings = z.strictObject({
  google: z
    .strictObject({
      clientId: text.describe("The client ID that Google has issued."),
      secretFile: text.describe("Path of a file with the client secret."),
      issuer: secureUrl.default("https://accounts.google.com").describe("URL of the OpenID provider."),
    })
    .optional()
    .meta({
      description:
        "Lets players link their Google accounts. It requires `origin`. See docs/guides/games/single-sign-on.md " +
        "for what to register with Google.",
      example: { clientId: "123-abc.apps.googleusercontent.com", secretFile: "keys/google.secret" },
    }),
  apple: z
    .strictObject({
      clientId: text.describe("The client ID that is registered with Apple."),
      teamId: text.describe("ID of your developer team."),
      keyId: text.describe("ID of the key in `secretFile`."),
      secretFile: text.describe("Path of the .p8 key."),
      issuer: secureUrl.default("https://appleid.apple.com").describe("URL of the OpenID provider."),
    })
    .optional()
    .meta({
      description:
        "Lets players link their Apple accounts. It requires `origin`. See docs/guides/games/single-sign-on.md " +
        "for what to register with Apple.",
      example: {
        clientId: "example.play.login",
        teamId: "A1B2C3D4E5",
        keyId: "F6G7H8J9K0",
        secretFile: "keys/apple.p8",
      },
    }),
});

export const identitySection = identitySettings
  .extend({ port: portSetting })
  .prefault({})
  .describe(
    "The identity service, which provides single sign-on for all games (docs/specification/services/identity.md). " +
      "It needs no settings, and generates its secrets on the first start.",
  );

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
