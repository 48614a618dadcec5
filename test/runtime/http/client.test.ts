import { createHmac } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { expect } from "chai";
import { TOKEN_COOKIE } from "../../../protocol/api/tokens";
import { clientOf, headersFor, identifyClient, type Client } from "../../../runtime/http/client";
import { createHttpApi } from "../../../runtime/http/httpApi";
import { Tokens, loadTokenSecret } from "../../../runtime/http/tokens";
import { temporaryFolder } from "../../support/temporaryFolder";

const IP = "203.0.113.7";
const base64 = (value: object): string => Buffer.from(JSON.stringify(value)).toString("base64url");

describe("clientOf: identifying the client of an HTTP request by its token or IP address", () => {
  const secretFile = join(temporaryFolder("tokens-"), "secret");
  const secret = loadTokenSecret(secretFile);
  const tokens = new Tokens(secret);
  const token = tokens.issue("client:a", 600);
  const app = createHttpApi(["127.0.0.1"], console, secretFile).get("/", async (request) => clientOf(request));
  const identify = async (headers: Record<string, string>, url = "/", remoteAddress = IP) =>
    (await app.inject({ url, headers, remoteAddress })).json<Client>();
  const bearer = (value: string) => ({ authorization: `Bearer ${value}` });

  function signed(alg: string, hash: string, claims: object): string {
    const text = `${base64({ alg, typ: "JWT" })}.${base64(claims)}`;
    return `${text}.${createHmac(hash, secret).update(text).digest("base64url")}`;
  }

  it("reads a client token from the bearer header, the query or the cookie", async () => {
    const client = { id: "client:a", address: IP, ip: IP, token };
    expect(await identify(bearer(token))).to.deep.equal(client);
    expect(await identify({}, `/?a=1&token=${token}`)).to.deep.equal(client);
    expect(await identify({ cookie: `other=1; ${TOKEN_COOKIE}=${token}` })).to.deep.equal(client);
  });

  it("returns 0.0.0.0 for a request whose connection was reset before its IP address was read", () => {
    expect(identifyClient(createServer(), { headers: {} }, undefined).id).to.equal("0.0.0.0");
  });

  it("ignores a valid token cookie if the request has an invalid bearer token", async () => {
    expect((await identify({ ...bearer("junk"), cookie: `${TOKEN_COOKIE}=${token}` })).id).to.equal(IP);
  });

  const claims = { sub: "client:a", exp: 2 ** 32 };
  const ANONYMOUS = {
    "an expired token": tokens.issue("client:a", 0),
    "a token signed with a different secret": new Tokens("f".repeat(64)).issue("client:a", 600),
    "an unsigned token": `${base64({ alg: "none" })}.${base64(claims)}.`,
    "a token signed with HS512 instead of HS256": signed("HS512", "sha512", claims),
    "a token without an expiry": signed("HS256", "sha256", { sub: "client:a" }),
    "a token whose subject is not a string": signed("HS256", "sha256", { ...claims, sub: ["client:a"] }),
    "a token issued for a seat at a game table": tokens.issue("seat:1/0", 600),
  };
  for (const [title, given] of Object.entries(ANONYMOUS)) {
    it(`falls back to the request's IP address if it has ${title}`, async () => {
      expect(await identify(bearer(given))).to.deep.equal({ id: IP, address: IP, ip: IP });
    });
  }

  it("accepts a standard HS256 JWT (RFC 7515) that is signed with the secret", async () => {
    expect((await identify(bearer(signed("HS256", "sha256", claims)))).id).to.equal("client:a");
  });

  it("returns the original client for a request that one service forwards to another on that client's behalf", async () => {
    for (const client of [await identify(bearer(token)), await identify({})]) {
      expect(await identify(headersFor(client), "/", "127.0.0.1")).to.deep.equal(client);
    }
  });
});

describe("loadTokenSecret", () => {
  it("creates a secret once, and returns it from then on", () => {
    const path = join(temporaryFolder("tokens-"), "data/secret");
    expect(loadTokenSecret(path))
      .to.match(/^[0-9a-f]{64}$/)
      .and.equal(loadTokenSecret(path));
  });

  it("rejects a weak secret, and leaves its file alone", () => {
    const path = join(temporaryFolder("tokens-"), "secret");
    writeFileSync(path, "password");
    expect(() => loadTokenSecret(path))
      .to.throw()
      .with.property("code", "CONFIG_INVALID");
    expect(readFileSync(path, "utf8")).to.equal("password");
  });
});
