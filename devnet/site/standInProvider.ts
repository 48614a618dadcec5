import { generateKeyPairSync, randomUUID, verify, type KeyObject } from "node:crypto";
import { once } from "node:events";
import { mkdirSync, writeFileSync } from "node:fs";
import { createServer, type RequestListener, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { resolve } from "node:path";
import { RETURN_PATH, type ProviderName } from "../../protocol/api/identity";

const CLIENT = "site";
const SECONDS = 600;

/** A mock OpenID provider that stands in for Google or Apple. */
export interface StandIn {
  /** The provider's settings for the `identity` section of `site.yaml`. */
  readonly settings: object;
  stop(): Promise<void>;
}

/**
 * Starts a mock OpenID provider that signs in any name without a password. When it stands in for Apple, it requires a
 * signed client secret.
 */
export async function startStandIn(name: ProviderName, site: string, directory: string): Promise<StandIn> {
  const { privateKey, publicKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const secret = name === "apple" ? privateKey.export({ type: "pkcs8", format: "pem" }) : randomUUID();
  const secretFile = resolve(directory, `${name}.secret`);
  mkdirSync(directory, { recursive: true });
  writeFileSync(secretFile, secret);
  let listener: Promise<RequestListener> | undefined;
  const server = createServer((request, response) => {
    listener ??= listenerOf(name, issuer, site, (given) =>
      name === "apple" ? isSignedBy(publicKey, given, issuer) : given === secret,
    );
    listener.then((listen) => listen(request, response)).catch(() => response.writeHead(400).end("Begin again."));
  });
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  const issuer = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return {
    settings: { issuer, clientId: CLIENT, secretFile, ...(name === "apple" && { teamId: "team", keyId: "key" }) },
    stop: async () => server.close().closeAllConnections(),
  };
}

async function listenerOf(
  name: ProviderName,
  issuer: string,
  site: string,
  isSecret: (given: string) => boolean,
): Promise<RequestListener> {
  const { Provider } = await import("oidc-provider");
  const { createMemoryAdapter } = await import("oidc-provider/lib/adapters/memory_adapter.js");
  const client = { client_id: CLIENT, client_secret: "unused", redirect_uris: [site + RETURN_PATH] };
  const provider = new Provider(issuer, {
    // This is the default, but the library warns about it unless it is chosen.
    adapter: createMemoryAdapter(),
    clients: [{ ...client, token_endpoint_auth_method: "client_secret_post" }],
    jwks: {
      keys: [generateKeyPairSync("rsa", { modulusLength: 2_048 }).privateKey.export({ format: "jwk" }) as never],
    },
    features: { devInteractions: { enabled: false } },
    findAccount: (_context, sub) => ({ accountId: sub, claims: () => ({ sub }) }),
    ttl: Object.fromEntries(["Interaction", "Session", "Grant", "AccessToken", "IdToken"].map((it) => [it, SECONDS])),
  });
  provider.Client.prototype.compareClientSecret = isSecret;
  const handle = provider.callback();
  const respond = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    // Drop the session cookie, so that the provider prompts for a name on every login.
    request.headers.cookie = request.headers.cookie?.replace(/\b_session[^;]*;? ?/g, "") ?? "";
    const { pathname, searchParams } = new URL(request.url ?? "", issuer);
    if (!pathname.startsWith("/interaction/")) return handle(request, response);
    const accountId = searchParams.get("name");
    if (!accountId) {
      return void response.writeHead(200, { "content-type": "text/html" })
        .end(`<!doctype html><html lang="en"><meta name="viewport" content="width=device-width"><title>${name}</title>
<h1>This page plays ${name}</h1><form><label>Any name <input name="name" required></label> <button>Log in</button></form>`);
    }
    const grant = new provider.Grant({ accountId, clientId: CLIENT });
    grant.addOIDCScope("openid");
    return provider.interactionFinished(request, response, {
      login: { accountId },
      consent: { grantId: await grant.save() },
    });
  };
  return (request, response) => void respond(request, response).catch((error: Error) => response.destroy(error));
}

/** Returns true if `token` is a valid, unexpired client secret in Apple's format, a JWT signed with `key`. */
function isSignedBy(key: KeyObject, token: string, issuer: string): boolean {
  const [header, payload = "", signature = ""] = token.split(".");
  const signed = Buffer.from(`${header}.${payload}`);
  if (!verify("sha256", signed, { key, dsaEncoding: "ieee-p1363" }, Buffer.from(signature, "base64url"))) return false;
  const { iss, sub, aud, exp } = JSON.parse(Buffer.from(payload, "base64url").toString()) as Record<string, unknown>;
  return iss === "team" && sub === CLIENT && aud === issuer && 1_000 * Number(exp) > Date.now();
}
