import { once } from "node:events";
import { expect } from "chai";
import { ZeroHash } from "ethers";
import { WebSocket } from "ws";
import { RPC_PERCENT } from "../../runtime/chain/endpoints/visitorRpc";
import type { Closable } from "../../runtime/lifecycle";
import { ROUTES } from "../../services/indexer/api/routes/routes";
import { sharedEndpointWarnings } from "../../services/supervisor/config/visitorProviders";
import { CONTRACT, FLOODS, call, startSite, times } from "../support/scenes/publicSite";

describe("Site services: limits on public traffic", () => {
  const closables: Closable[] = [];
  afterEach(async () => {
    for (const { close } of closables.splice(0)) await close();
  });

  it("assigns the services shares of the RPC call budget that add up to 100% [WEB-4]", () => {
    expect(Object.values(RPC_PERCENT).reduce((sum, percent) => sum + percent, 0)).to.equal(100);
  });

  it("sends RPC calls caused by visitors only to the RPC endpoint reserved for visitors, in every service [WEB-4]", async () => {
    const started = await startSite(closables);
    const { calls, from, site } = started;
    for (const [service, floodOf] of Object.entries(FLOODS)) {
      const send = floodOf(started);
      const before = calls.visitors;
      await Promise.all(times(3, (n) => send(from(n, n), n)));
      expect(calls.visitors, service).to.be.above(before);
      expect(calls.own, service).to.equal(0);
    }
    expect(sharedEndpointWarnings(site)).to.deep.equal([]);
  });

  it("keeps the site's private RPC endpoint out of every indexer route and out of the public servers' configuration [WEB-4]", async () => {
    const { site, own, calls, from, send } = await startSite(closables);
    const samples = ["31337", CONTRACT, ZeroHash, "0x12345678"];
    for (const [at, { path, input }] of ROUTES.entries()) {
      const values = Object.entries(input).flatMap(([name, schema]) => {
        const { safeParse } = schema as unknown as { safeParse(value: unknown): { success: boolean } };
        const value = [undefined, ...samples].find((each) => safeParse(each).success);
        return value === undefined ? [] : [[name, value] as [string, string]];
      });
      const query = new URLSearchParams(values.filter(([name]) => !path.includes(`:${name}`)));
      await send(from(at), `/api${path.replace(/:(\w+)/g, (_, name) => new Map(values).get(name) ?? "1")}?${query}`);
    }
    expect([calls.own, calls.visitors > 0]).to.deep.equal([0, true]);
    const configs = JSON.stringify([site.web, site.files, site.nostr, site.identity, site.visitorRpc]);
    expect(configs).not.to.contain(`"${own}"`);
  });

  it("makes the doctor command warn if no separate RPC endpoint is configured for visitors [WEB-4]", async () => {
    const started = await startSite(closables, { hasVisitorUrl: false });
    await FLOODS.indexer?.(started)(started.from(1), 0);
    expect(started.calls.own).to.be.above(0);
    expect(sharedEndpointWarnings(started.site)).to.have.length(1);
  });

  it("never fails over to the site's own provider when the visitors' provider is down [WEB-4]", async () => {
    const started = await startSite(closables);
    const at = closables.findIndex(({ name }) => name === "visitors");
    await closables.splice(at, 1)[0]?.close();
    for (const floodOf of Object.values(FLOODS)) await floodOf(started)(started.from(1, 1), 0).catch(() => undefined);
    expect(started.calls).to.deep.equal({ own: 0, visitors: 0 });
  });

  it("serves 30 players behind one IP address with the default limits, while another client there floods the site [WEB-6]", async () => {
    const { origin, from, send } = await startSite(closables);
    const batch = (first: number, count: number) => times(count, (at) => call(first + at));
    const flood = await Promise.all(times(40, (n) => send(from(1, 99), "/rpc", batch(50 * n, 50))));
    expect(flood).to.include(429);
    const sockets: WebSocket[] = [];
    const isGreeted = async (headers: object, path: string, hello?: string): Promise<boolean> => {
      const socket = new WebSocket(origin + path, { headers: { ...headers } });
      sockets.push(socket.once("open", () => hello && socket.send(hello)));
      const [first] = (await Promise.race([once(socket, "message"), once(socket, "close")])) as unknown[];
      return typeof first !== "number";
    };
    const play = async (headers: object, n: number) => [
      await send(headers, "/rpc", batch(10_000 + 20 * n, 20)),
      ...(await Promise.all(times(12, () => send(headers, "/api/seen")))),
      await send(headers, "/games"),
      await isGreeted(headers, "/lobby", '{"type":"hello"}'),
      await isGreeted(headers, "/nostr"),
    ];
    const results = await Promise.all(times(30, (n) => play(from(1, n), n)));
    // The class at the second address has no tokens yet.
    results.push(...(await Promise.all(times(30, (n) => play(from(2), 30 + n)))));
    for (const socket of sockets) socket.terminate();
    expect([...new Set(results.flat())]).to.have.members([200, true]);
  });

  it("rejects deeply nested JSON with status 400, and logs nothing", async () => {
    const { from, send, logged } = await startSite(closables);
    const nested = (depth: number): string => "[".repeat(depth) + "]".repeat(depth);
    const statuses = [
      await send(from(1), "/rpc", JSON.stringify(call(1)).replace('"latest"', nested(100))),
      await send(from(1), "/api/orders", nested(2_000)),
      await send(from(1), "/keeper/polls", nested(4_900)),
      await send(from(1), "/identity/challenge", `{"other":${nested(4_000)}}`),
    ];
    expect([statuses, logged]).to.deep.equal([[400, 400, 400, 400], []]);
  });
});
