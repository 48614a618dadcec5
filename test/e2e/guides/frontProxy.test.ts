import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { Agent, get, type IncomingMessage, type OutgoingHttpHeaders, type RequestOptions } from "node:http";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { expect } from "chai";
import { endWithParent } from "../../../devnet/endWithParent";
import { freePort } from "../../../devnet/nodes/nodes";
import { startHaproxy, type LocalProxy, type LocalProxyOptions } from "../../../devnet/site/haproxy";
import { PING_PATH, newProbeKey, ping, pingResponse } from "../../../relayer/layer2/probe/ping";
import { createHttpApi } from "../../../runtime/http/httpApi";
import { Tokens } from "../../../runtime/http/tokens";
import { createLog } from "../../../runtime/log/log";
import { programPath } from "../../../runtime/programs";
import { HAPROXY_CONFIG } from "../../../services/proxy/proxyConfig";
import { listen } from "../../support/endpoints/loopback";
import { temporaryFolder } from "../../support/temporaryFolder";
import { LONG_WAIT, until } from "../../support/until";

const SECRET = "5".repeat(64);
const tokens = new Tokens(SECRET);
const PROBE_KEY = newProbeKey();
/** The address from which the front proxy connects. */
const FRONT = "127.0.9.1";
const RANGES = ["2001:db8:ffff::/48", "127.0.9.0/24"];
const VISITOR = "127.0.0.7";

const times = <Result>(count: number, each: (index: number) => Result): Result[] =>
  Array.from({ length: count }, (_, index) => each(index));

describe("ops/haproxy.cfg: behind a front proxy", () => {
  const cleanups: (() => unknown)[] = [];
  let proxy: LocalProxy;
  /** The public origin, at which the front proxy listens. */
  let origin: string;
  /** The number of requests that the service has left unanswered. */
  let held: number;

  /** Starts a server that finds the client's address as every service does, and responds with it. */
  async function startService(): Promise<string> {
    const api = createHttpApi(["127.0.0.1"], createLog({ operator: "test", level: "silent" }, process.stdout));
    held = 0;
    api.get(PING_PATH, async ({ query }) => pingResponse(query, PROBE_KEY));
    api.get("/hold", () => {
      held += 1;
    });
    api.get("/*", async ({ ip }) => ip);
    cleanups.push(() => api.server.close().closeAllConnections());
    return new URL(await api.listen({ host: "127.0.0.1", port: 0, backlog: 4_096 })).host;
  }

  /** Starts a second HAProxy that acts as a CDN. It adds to `X-Forwarded-For`, and shares its connections. */
  async function startFront(port: number, target: string): Promise<void> {
    const configFile = join(temporaryFolder("front-"), "haproxy.cfg");
    const lines = [
      "listen cdn",
      "mode http",
      `bind 127.0.0.1:${port}`,
      "maxconn 2000",
      "option forwardfor",
      "http-reuse always",
      `server origin ${target} source ${FRONT}`,
    ];
    writeFileSync(configFile, `${lines.join("\n")}\n`);
    const env = { PATH: programPath() };
    const child = spawn("haproxy", ["-db", "-n", "2000", "-f", configFile], { env, stdio: "ignore" });
    endWithParent(child);
    cleanups.push(() => child.kill("SIGKILL"));
    await until("the front proxy responds", async () => (await send(origin, "/metrics")).status === 404, LONG_WAIT);
  }

  async function start(options: Partial<LocalProxyOptions> = {}): Promise<void> {
    const service = await startService();
    const frontPort = await freePort();
    const port = await freePort();
    origin = `http://127.0.0.1:${frontPort}`;
    const started = await startHaproxy({
      port,
      origin,
      tokenSecret: SECRET,
      webServers: [service],
      sequencers: [service],
      front: { addresses: RANGES, header: "X-Forwarded-For" },
      ...options,
    });
    cleanups.push(started.stop);
    proxy = { ...started, origin: `http://127.0.0.1:${port}` };
    await startFront(frontPort, `127.0.0.1:${port}`);
  }

  /** Starts both proxies with some text of the shipped configuration replaced. */
  async function startEdited(from: string, to: string, options?: Partial<LocalProxyOptions>): Promise<void> {
    const configFile = join(temporaryFolder("proxy-"), "haproxy.cfg");
    writeFileSync(configFile, readFileSync(HAPROXY_CONFIG, "utf8").replaceAll(from, to));
    await start({ ...options, configFile });
  }

  /** Sends a request for the site's host. The result is empty if the connection closes without a response. */
  async function send(server: string, path: string, { headers, ...options }: RequestOptions = {}) {
    try {
      const request = get(server + path, {
        agent: false,
        headers: { host: new URL(origin).host, ...headers },
        ...options,
      });
      const [response] = (await once(request, "response")) as [IncomingMessage];
      return { status: response.statusCode, text: await text(response) };
    } catch {
      return {};
    }
  }

  const visit = (localAddress: string, path = "/", headers: OutgoingHttpHeaders = {}) =>
    send(origin, path, { localAddress, headers });
  /** Returns the address that the service sees for a request that reaches the proxy directly from `localAddress`. */
  const addressSeen = async (localAddress: string, headers: OutgoingHttpHeaders, options?: RequestOptions) =>
    (await send(proxy.origin, "/", { localAddress, headers, ...options })).text;
  const keysOf = async (table: string): Promise<string[]> =>
    Array.from((await proxy.command(`show table ${table}`)).matchAll(/key=(\S+)/g), ([, key = ""]) => key);

  afterEach(async () => {
    for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
  });

  it("counts the visitor's address in every table and passes it to the services, whatever the visitor claims", async () => {
    await start();
    const headers = { "x-forwarded-for": ["192.0.2.1", "192.0.2.2, 192.0.2.3"] };
    for (const path of ["/", "/rollup"]) expect((await visit(VISITOR, path, headers)).text).to.equal(VISITOR);
    for (const table of [
      "connections_by_address",
      "requests_by_address",
      "rollup_requests_by_address",
      "requests_by_client",
    ]) {
      const keys = (await keysOf(table)).map((key) => key.replace("::ffff:", ""));
      // The test itself waited for the front proxy from 127.0.0.1.
      expect(
        keys.filter((key) => key !== "127.0.0.1"),
        table,
      ).to.deep.equal([VISITOR]);
    }
  });

  it("responds with 429 only to the visitor who is over the limit", async () => {
    await start();
    await proxy.command(`set table requests_by_client key ${VISITOR} data.http_req_rate 100000`);
    const answers = await Promise.all([visit(VISITOR, "/", { "x-forwarded-for": "192.0.2.1" }), visit("127.0.0.8")]);
    expect(answers.map(({ status }) => status)).to.deep.equal([429, 200]);
  });

  it("ignores the header from an address that is not listed, even if it names a listed one", async () => {
    await start();
    for (const claimed of ["192.0.2.1", `192.0.2.1, ${FRONT}`]) {
      expect(await addressSeen("127.0.10.1", { "x-forwarded-for": claimed })).to.equal("127.0.10.1");
    }
  });

  it("uses only the header's last entry, and the front proxy's address if that entry is malformed", async () => {
    await start();
    // All requests share one connection, so none may inherit the address of the request before it.
    const agent = new Agent({ keepAlive: true, maxSockets: 1 });
    cleanups.push(() => agent.destroy());
    for (const [value, expected] of [
      ["192.0.2.1, 198.51.100.1", "198.51.100.1"],
      ["", FRONT],
      ['192.0.2.1 ", 198.51.100.2', "198.51.100.2"],
      [`${"192.0.2.1,".repeat(500)}198.51.100.3`, "198.51.100.3"],
      ["192.0.2.1, 127.0.9.2", "127.0.9.2"],
      ["198.51.100.4:4711", "198.51.100.4"],
      ["192.0.2.1, 2001:db8::1", "2001:db8::1"],
      ["192.0.2.1, [2001:db8::2]:4711", "2001:db8::2"],
      ["192.0.2.1, unknown", FRONT],
      ["192.0.2.1,", FRONT],
      ["192.0.2.256", FRONT],
      ["192.0.2.1.example", FRONT],
      ["seat:1/0", FRONT],
    ]) {
      expect(await addressSeen(FRONT, { "x-forwarded-for": value }, { agent }), value).to.equal(expected);
    }
    expect(await addressSeen(FRONT, {}, { agent })).to.equal(FRONT);
  });

  it("counts the visitors of an IPv6 /56 as one address, and IPv4-mapped addresses separately", async () => {
    await start();
    for (const address of ["2001:db8:0:100::1", "2001:db8:0:1ff::2", "::ffff:10.0.0.1", "::ffff:10.0.0.2"]) {
      await addressSeen(FRONT, { "x-forwarded-for": address });
    }
    expect(await keysOf("requests_by_client")).to.have.members([
      "127.0.0.1",
      "2001:db8:0:100::",
      "10.0.0.1",
      "10.0.0.2",
    ]);
  });

  it("recognizes a front proxy that connects over IPv6, or over IPv4 to an IPv6 socket", async () => {
    // An added rule gives three loopback addresses the sources that this machine does not have.
    const sources = ["2001:db8:ffff::1", `::ffff:${FRONT}`, "2001:db8:fffe::1"];
    const rules = sources.map(
      (source, at) => `tcp-request connection set-src ipv6(${source}) if { src 127.0.3.${at + 1} }`,
    );
    await startEdited("frontend public\n", `frontend public\n${rules.join("\n")}\n`);
    const seen = sources.map((_, at) => addressSeen(`127.0.3.${at + 1}`, { "x-forwarded-for": "192.0.2.1" }));
    expect(await Promise.all(seen)).to.deep.equal(["192.0.2.1", "192.0.2.1", "2001:db8:fffe::1"]);
  });

  it("reads only the configured header if that is not X-Forwarded-For", async () => {
    await start({ front: { addresses: RANGES, header: "CF-Connecting-IP" } });
    const forged = { "x-forwarded-for": "192.0.2.1" };
    expect(await addressSeen(FRONT, { ...forged, "cf-connecting-ip": "198.51.100.1" })).to.equal("198.51.100.1");
    expect(await addressSeen(FRONT, forged)).to.equal(FRONT);
  });

  it("lets the front proxy hold more than 1,000 connections, but not one of its visitors", async () => {
    await start();
    const hold = (address: string) => void visit(address, "/hold");
    for (let round = 1; round <= 10; round++) {
      times(100, () => hold(VISITOR));
      await until("the service holds the requests", async () => held === 100 * round, LONG_WAIT);
    }
    times(50, () => hold("127.0.0.8"));
    await until("the service holds the other visitor's requests", async () => held === 1_050, LONG_WAIT);
    expect([(await visit(VISITOR)).status, (await visit("127.0.0.8")).status]).to.deep.equal([429, 200]);
  });

  it("limits a visitor without a seat when the proxy is crowded, but not the front proxy or a seated visitor", async () => {
    // The threshold is lowered, so that the test needs few sockets.
    await startEdited('"$CROWDED_CONNECTIONS"', "10");
    const seated = "127.0.0.8";
    await visit(seated, "/rollup", { authorization: `Bearer ${tokens.issue("seat:1/0", 600)}` });
    for (const address of [VISITOR, seated]) times(40, () => void visit(address, "/hold"));
    await until("the service holds the requests", async () => held === 80, LONG_WAIT);
    const answers = await Promise.all([VISITOR, seated, "127.0.0.9"].map((address) => visit(address)));
    expect(answers.map(({ status }) => status)).to.deep.equal([429, 200, 200]);
  });

  it("serves the sequencer's probe through the front proxy while its own address and another visitor are over the limit", async () => {
    await start();
    await proxy.command(`set table rollup_requests_by_address key ::ffff:${FRONT} data.gpc0_rate 100000`);
    await proxy.command(`set table rollup_requests_by_address key ::ffff:${VISITOR} data.gpc0_rate 100000`);
    await ping({ origin, key: PROBE_KEY, tokens }, new AbortController().signal);
  });

  it("passes ACME challenges on from both ports, however many connections the front proxy holds", async () => {
    const acme = await listen((_request, response) => void response.end("proof"));
    cleanups.push(() => acme.stop());
    const port = await freePort();
    // The limit of 32 connections per address is lowered to none, so that only the front proxy is served.
    const http = { bind: `127.0.0.1:${port}`, acme: new URL(acme.url).host };
    await startEdited("sc0_conn_cur gt 32", "sc0_conn_cur gt 0", { http });
    const path = "/.well-known/acme-challenge/token";
    const overHttp = (localAddress: string) => send(`http://127.0.0.1:${port}`, path, { localAddress });
    const answers = [await visit(VISITOR, path), await overHttp(FRONT), await overHttp(VISITOR)];
    expect(answers.map((answer) => answer.text)).to.deep.equal(["proof", "proof", undefined]);
  });
});
