import { createHash, createPrivateKey, randomBytes, sign } from "node:crypto";
import type { Configuration, CustomFetch } from "openid-client";
import { PROVIDERS, RETURN_PATH, type ProviderResponse, type ProviderName } from "../../protocol/api/identity";
import { configError } from "../../runtime/config/settings";
import { streamingFetcherOf } from "../../runtime/http/fetchFor";
import { HttpError } from "../../runtime/http/httpError";
import { requestOnce } from "../../runtime/http/httpRequest";
import type { Log } from "../../runtime/log/log";
import type { Clock } from "../../runtime/ports";
import type { IdentityConfig } from "./identityConfig";
import { readPemFile, readSecretFile } from "../../runtime/secrets/secretFile";

const TIMEOUT_SECONDS = 8;

/** Sends the requests of openid-client. Their bodies are forms, and its `timeout` option gives each one a signal. */
const providerFetch: CustomFetch = (url, { method, headers, body, signal }) =>
  streamingFetcherOf(requestOnce)(url, { method, headers, body: body?.toString(), signal: signal as AbortSignal });
const APPLE_SECRET_SECONDS = 300;

type Settings = Pick<IdentityConfig, "origin" | ProviderName>;

/**
 * OpenID Connect client for signing in with Google and Apple. It stores nothing per login, because the state, the nonce
 * and the PKCE verifier are all derived from a secret that the browser holds.
 */
export class Upstreams {
  readonly names: readonly ProviderName[];
  private readonly secrets = new Map<ProviderName, () => string>();
  private readonly discovered = new Map<ProviderName, Configuration>();

  /** Reads the providers' secret files. Throws CONFIG_INVALID if one is unreadable or invalid. */
  constructor(
    private readonly config: Settings,
    private readonly clock: Pick<Clock, "now">,
    private readonly log: Log,
  ) {
    this.names = PROVIDERS.filter((name) => config[name] !== undefined);
    for (const name of this.names) {
      const path = config[name]?.secretFile ?? "";
      try {
        const secret = name === "apple" ? readPemFile(path) : readSecretFile(path);
        this.secrets.set(name, name === "apple" ? this.appleSecrets(secret) : () => secret);
      } catch (error) {
        throw configError([
          `identity.${name}.secretFile: expected the path of a readable file with the provider's secret ` +
            `(${path}: ${(error as Error).message})`,
        ]);
      }
    }
  }

  /**
   * Starts a login. Returns the provider's authorization URL, and the secret (`flow`) that the browser must keep until
   * the login finishes.
   */
  begin(name: ProviderName): Promise<{ readonly url: string; readonly flow: string }> {
    const flow = randomBytes(32).toString("hex");
    return this.using(name, async (client, found) => {
      const pkce = { code_challenge: derived(flow), code_challenge_method: "S256" };
      const url = client.buildAuthorizationUrl(found, {
        redirect_uri: this.config.origin + RETURN_PATH,
        scope: "openid",
        state: derived(`state ${flow}`),
        nonce: derived(`nonce ${flow}`),
        ...(name === "apple" ? { response_mode: "form_post" } : pkce),
      });
      return { url: url.href, flow };
    });
  }

  /**
   * Redeems the authorization code in a provider's response, and returns the user's issuer and subject joined by a
   * space. Throws `PROVIDER_REJECTED` if the provider does not confirm the login.
   */
  finish({ provider, flow, response }: ProviderResponse): Promise<string> {
    return this.using(provider, async (client, found) => {
      const back = new URL(`${this.config.origin}${RETURN_PATH}?${new URLSearchParams(response)}`);
      const tokens = await client.authorizationCodeGrant(found, back, {
        expectedState: derived(`state ${flow}`),
        expectedNonce: derived(`nonce ${flow}`),
        ...(provider !== "apple" && { pkceCodeVerifier: flow }),
      });
      const { iss, sub } = tokens.claims() as { readonly iss: string; readonly sub: string };
      return `${iss} ${sub}`;
    });
  }

  private async using<Value>(
    name: ProviderName,
    work: (client: typeof import("openid-client"), found: Configuration) => Promise<Value>,
  ): Promise<Value> {
    const settings = this.config[name];
    const secret = this.secrets.get(name);
    if (settings === undefined || secret === undefined) {
      throw new HttpError(400, "PROVIDER_REJECTED", `This site does not support login with ${name}.`);
    }
    const client = await import("openid-client");
    try {
      const issuer = new URL(settings.issuer);
      const found =
        this.discovered.get(name) ??
        (await client.discovery(issuer, settings.clientId, {}, (...all) => client.ClientSecretPost(secret())(...all), {
          timeout: TIMEOUT_SECONDS,
          [client.customFetch]: providerFetch,
          // The configuration schema allows plain HTTP only for the local machine.
          execute: issuer.protocol === "http:" ? [client.allowInsecureRequests] : [],
        }));
      this.discovered.set(name, found);
      return await work(client, found);
    } catch (error) {
      const { message, error: code } = error as Error & { readonly error?: string };
      this.log.warn(
        { provider: name, reason: `${message} ${code ?? ""}`.slice(0, 200) },
        "login with identity provider failed",
      );
      throw new HttpError(400, "PROVIDER_REJECTED", `${name} did not confirm the login. Start the login again.`);
    }
  }

  /** Apple's client secret is a short-lived JWT that the site signs with its key. */
  private appleSecrets(pem: string): () => string {
    const key = createPrivateKey(pem);
    const apple = this.config.apple as NonNullable<Settings["apple"]>;
    return () => {
      const iat = Math.floor(this.clock.now() / 1_000);
      const claims = {
        iss: apple.teamId,
        sub: apple.clientId,
        aud: apple.issuer,
        iat,
        exp: iat + APPLE_SECRET_SECONDS,
      };
      const parts = [{ alg: "ES256", kid: apple.keyId }, claims];
      const signed = parts.map((part) => Buffer.from(JSON.stringify(part)).toString("base64url")).join(".");
      return `${signed}.${sign("sha256", Buffer.from(signed), { key, dsaEncoding: "ieee-p1363" }).toString("base64url")}`;
    };
  }
}

const derived = (text: string): string => createHash("sha256").update(text).digest("base64url");
