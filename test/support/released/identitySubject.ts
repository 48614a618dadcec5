import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { createSigner } from "fast-jwt";
import fastify from "fastify";
import { createLog } from "../../../runtime/log/log";
import { systemClock } from "../../../runtime/systemClock";
import { Logins, type LoginDeps } from "../../../services/identity/logins";
import type { Records } from "../../../services/identity/records";
import { Upstreams } from "../../../services/identity/upstreams";
import { temporaryFolder } from "../temporaryFolder";

const RESPONSE = { provider: "google", flow: "", response: "" } as const;

/** Logs the user 1234 in at a minimal provider, and returns their subject, with `{issuer}` for the provider's URL. */
export async function subjectAtProvider(): Promise<string> {
  const provider = fastify({ forceCloseConnections: true });
  let nonce: string | null = null;
  provider.addContentTypeParser("*", (_request, _body, done) => done(null));
  provider.get("/.well-known/openid-configuration", async () => ({
    issuer,
    authorization_endpoint: `${issuer}/authorize`,
    token_endpoint: `${issuer}/token`,
    id_token_signing_alg_values_supported: ["HS256"],
  }));
  provider.post("/token", async () => ({
    access_token: "token",
    token_type: "bearer",
    id_token: createSigner({ key: "secret", expiresIn: "1h" })({ iss: issuer, sub: "1234", aud: "site", nonce }),
  }));
  const issuer = await provider.listen({ host: "127.0.0.1", port: 0 });
  try {
    const secretFile = join(temporaryFolder("identity-"), "secret");
    writeFileSync(secretFile, "secret");
    const settings = { origin: "https://site.example", google: { clientId: "site", secretFile, issuer } };
    const upstreams = new Upstreams(
      settings,
      systemClock,
      createLog({ operator: "test", level: "silent" }, process.stdout),
    );
    const { url, flow } = await upstreams.begin("google");
    const asked = new URL(url).searchParams;
    nonce = asked.get("nonce");
    const subject = await upstreams.finish({ ...RESPONSE, flow, response: `code=1&state=${asked.get("state")}` });
    return subject.replace(issuer, "{issuer}");
  } finally {
    await provider.close();
  }
}

/** Returns the kind and the ID of the record in which the identity service looks for a subject's account. */
export async function bindingIdOf(subject: string, mac: string): Promise<readonly string[]> {
  const sought: string[] = [];
  const records: Pick<Records, "find"> = {
    async find(kind, _by, id) {
      sought.push(kind, id);
      return [];
    },
  };
  const upstreams: Pick<Upstreams, "finish"> = { finish: async () => subject };
  const logins = new Logins({ records, upstreams, secrets: { mac } } as LoginDeps);
  // The login fails after the lookup, because no account is linked.
  await logins.byProvider({ id: "", address: "", ip: "" }, "", RESPONSE).catch(() => undefined);
  return sought;
}
