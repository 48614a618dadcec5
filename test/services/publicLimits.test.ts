import { once } from "node:events";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { AbiCoder, Wallet, ZeroHash, id, toBeHex } from "ethers";
import { WebSocket } from "ws";
import { POLLS } from "../../protocol/abi/polls";
import { fileIdOf } from "../../protocol/files/blocks";
import { stakesOf, type SequencerRunDeps } from "../../relayer/layer2/sequencer/runSequencer";
import { RPC_BURST_SECONDS, RPC_PERCENT } from "../../runtime/chain/endpoints/visitorRpc";
import { createHttpApi } from "../../runtime/http/httpApi";
import { listen } from "../../runtime/http/listen";
import { Tokens, loadTokenSecret } from "../../runtime/http/tokens";
import type { Closable, Started } from "../../runtime/lifecycle";
import { createLog } from "../../runtime/log/log";
import { systemClock } from "../../runtime/systemClock";
import { startFiles } from "../../services/files/startFiles";
import { startIdentity } from "../../services/identity/startIdentity";
import { ROUTES } from "../../services/indexer/api/routes/routes";
import { startIndexer } from "../../services/indexer/startIndexer";
import { startKeeper } from "../../services/keeper/startKeeper";
import { addNostrRelay } from "../../services/nostr/startNostrRelay";
import { sequencerOf } from "../../services/supervisor/services";
import type { SiteConfig } from "../../services/supervisor/siteConfig";
import { sharedEndpointWarnings } from "../../services/supervisor/siteFindings";
import { startWeb } from "../../services/web/startWeb";
import { freePort } from "../../devnet/nodes/nodes";
import { writeDeploymentFile } from "../support/deploymentFile";
import { listenForRpc } from "../support/endpoints/loopback";
import { hardhatChain, siteOf } from "../support/scenes/siteFile";
import { temporaryFolder } from "../support/temporaryFolder";

const CONTRACT = `0x${"cc".repeat(20)}`;
const CONTRACTS = [
  ...["ValidatorRegistry", "Rollup", "RollupVault", "GameRegistry", "GameAssets", "COSStaking"],
  ...["World", "Polls", "AccessManager", "StakeGovernor"],
];
const KEEPER = new Wallet(id("keeper"));
const CID = fileIdOf(Buffer.from("a file")).cid;

const call = (n: number) => ({ jsonrpc: "2.0", id: 1, method: "eth_call", params: [{ data: toBeHex(n) }, "latest"] });
const times = <Value>(count: number, each: (at: number) => Value) => Array.from({ length: count }, (_, at) => each(at));

/** Returns the calldata of a ballot that is well formed, so that the keeper simulates it. */
function ballot(): string {
  const inputs = POLLS.dynamic.getFunction("vote")?.inputs ?? [];
  const [pollId, empty] = AbiCoder.defaultAbiCoder().getDefaultValue(inputs);
  const signed = inputs[1]?.components?.map(({ name }, at) => (name === "payee" ? KEEPER.address : empty[at]));
  return POLLS.dynamic.encodeFunctionData("vote", [pollId, signed]);
}

/** Starts the servers of a site whose chain has two endpoints that count their calls. No background loop runs. */
async function startSite(closables: Closable[], { hasVisitorUrl = true, web = {} } = {}) {
  const [calls, logged] = [{ own: 0, visitors: 0 }, [] as string[]];
  const endpoint = async (name: keyof typeof calls): Promise<string> => {
    const { url, stop } = await listenForRpc(async ({ params }) => {
      calls[name]++;
      // Ballots revert, because the keeper sends a valid one through its own endpoints and is paid for it.
      if (JSON.stringify(params).includes(KEEPER.address.slice(2).toLowerCase())) throw new Error("execution reverted");
      return ZeroHash + "00".repeat(256);
    });
    closables.push({ name, close: stop });
    return url;
  };
  const [own, visitors, folder] = [await endpoint("own"), await endpoint("visitors"), temporaryFolder("site-")];
  mkdirSync(join(folder, "assets"));
  const deployment = writeDeploymentFile(31_337, Object.fromEntries(CONTRACTS.map((name) => [name, CONTRACT])));
  const place = async (settings = {}) => ({ port: await freePort(), ...settings });
  const site = siteOf(
    {
      chains: [{ ...hardhatChain(deployment, own), ...(hasVisitorUrl && { visitorRpcUrl: visitors }) }],
      web: await place({ appDirectory: folder, proxies: ["127.0.0.1"], ...web }),
      ...{ indexer: await place({ follow: false }), files: await place(), nostr: await place() },
      ...{ identity: await place(), keeper: await place({ sender: { privateKey: KEEPER.privateKey } }) },
      sequencer: await place({ sender: { privateKey: id("sequencer") } }),
      sponsor: await place({ sender: { privateKey: id("sponsor") } }),
    },
    folder,
  );
  const log = createLog({ operator: "test", level: "error" }, { write: (line) => void logged.push(line) });
  const keep = (started?: Started) => closables.unshift(...(started?.closables ?? []));
  keep(await startIndexer(site.indexer, log));
  const addressOf = async () => CONTRACT;
  keep(await startFiles(site.files, { indexer: undefined, visitorRpc: site.visitorRpc, addressOf }, log));
  keep(await startIdentity(site.identity, log));
  keep(site.keeper && (await startKeeper(site.keeper, log)));
  const relay = createHttpApi(site.nostr.proxies, log, site.nostr.tokenSecretFile);
  addNostrRelay(relay, site.nostr, log);
  closables.unshift({ name: "nostr", close: () => relay.close() });
  await listen(relay, site.nostr, "nostr.port");
  const network = () => ({ state: "starting", name: "", stake: "1", steps: [] }) as const;
  keep(await startWeb({ ...site.web, network }, log));
  const [origin, tokens] = [`http://127.0.0.1:${site.web.port}`, new Tokens(loadTokenSecret(site.tokenSecretFile))];
  /** Returns the headers of a client at an address. Without `client`, it has no token. */
  const from = (address: number, client?: number) => ({
    "x-forwarded-for": `10.0.0.${address}`,
    ...(client !== undefined && { authorization: `Bearer ${tokens.issue(`client:${address}-${client}`, 3_600)}` }),
  });
  async function send(headers: object, path: string, body?: object | string, method = body ? "POST" : "GET") {
    const response = await fetch(origin + path, {
      ...{ method, headers: { ...headers, "content-type": "application/json" } },
      ...(body && { body: typeof body === "string" ? body : JSON.stringify(body) }),
    });
    await response.arrayBuffer();
    return response.status;
  }
  return { site, own, calls, logged, origin, from, send };
}

type Site = Awaited<ReturnType<typeof startSite>>;

function stakesAt(site: SiteConfig) {
  const config = site.sequencer && sequencerOf(site.sequencer, site, []).rollup?.sequencer;
  const reader = { call: () => expect.fail("The sequencer used its own endpoints.") };
  return stakesOf({ config, reader, rollup: CONTRACT, clock: systemClock } as unknown as SequencerRunDeps);
}

/** For each service, a function that returns its `n`th request that needs the chain. */
const FLOODS: Record<string, (site: Site) => (headers: object, n: number) => Promise<unknown>> = {
  web:
    ({ send }) =>
    (headers, n) =>
      send(
        headers,
        "/rpc",
        times(10, (at) => call(10 * n + at)),
      ),
  indexer:
    ({ send }) =>
    (headers) =>
      send(headers, "/api/chains/31337/rpc", { method: "eth_getProof", params: [CONTRACT, [], "latest"] }),
  files:
    ({ send }) =>
    (headers, n) =>
      send(headers, `/files/${CID}?${["game=1", "parcel=0,0", "creation=1"][n % 3]}`, "a file", "PUT"),
  nostr:
    ({ send }) =>
    (headers, n) =>
      send(headers, `/nostr/wearables/${CONTRACT}/${n + 1}`),
  keeper: ({ send }) => {
    const data = ballot();
    return (headers) => send(headers, "/keeper/polls", { data });
  },
  sequencer: ({ site }) => {
    const stakes = stakesAt(site);
    return (_headers, n) => stakes.readShare(toBeHex(n, 20));
  },
};

describe("A site's public limits", () => {
  const closables: Closable[] = [];
  afterEach(async () => {
    for (const { close } of closables.splice(0)) await close();
  });

  it("divides one total of RPC calls between the services [WEB-4]", () => {
    expect(Object.values(RPC_PERCENT).reduce((sum, percent) => sum + percent, 0)).to.equal(100);
  });

  it("sends the calls that visitors cause only to their endpoint, within each service's share [WEB-4]", async () => {
    const [totalCallsPerSecond, began] = [20, performance.now()];
    const started = await startSite(closables, { web: { totalCallsPerSecond } });
    const { calls, from, site } = started;
    for (const [service, floodOf] of Object.entries(FLOODS)) {
      const perSecond = (totalCallsPerSecond * RPC_PERCENT[service as keyof typeof RPC_PERCENT]) / 100;
      const [ask, before] = [floodOf(started), calls.visitors];
      await Promise.all(times(160, (n) => ask(from(n % 20, n), n)));
      const share = perSecond * (RPC_BURST_SECONDS + (performance.now() - began) / 1_000);
      expect(calls.visitors - before, service).to.be.within(perSecond * (RPC_BURST_SECONDS / 2), share);
      expect(calls.own, service).to.equal(0);
    }
    expect(sharedEndpointWarnings(site)).to.deep.equal([]);
  });

  it("keeps the site's own endpoint from every route of the indexer, and from the other servers [WEB-4]", async () => {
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

  it("keeps the total without an endpoint for visitors, and doctor warns [WEB-4]", async () => {
    const began = performance.now();
    const started = await startSite(closables, { hasVisitorUrl: false, web: { totalCallsPerSecond: 20 } });
    await Promise.all(times(200, (n) => FLOODS.indexer?.(started)(started.from(n % 40), n)));
    const seconds = RPC_BURST_SECONDS + (performance.now() - began) / 1_000;
    expect(started.calls.own).to.be.within(1, (20 * RPC_PERCENT.indexer * seconds) / 100);
    expect(sharedEndpointWarnings(started.site)).to.have.length(1);
  });

  it("serves thirty players at one address by default, while a classmate floods it [WEB-6]", async () => {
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
