import { once } from "node:events";
import { mkdirSync } from "node:fs";
import { request, type IncomingMessage } from "node:http";
import { join } from "node:path";
import { finished } from "node:stream/promises";
import { expect } from "chai";
import { AbiCoder, Wallet, ZeroHash, id, toBeHex } from "ethers";
import { POLLS } from "../../../protocol/abi/polls";
import { fileIdOf } from "../../../protocol/files/blocks";
import { stakesOf, type SequencerRunDeps } from "../../../relayer/layer2/sequencer/runSequencer";
import { createHttpApi } from "../../../runtime/http/httpApi";
import { listen } from "../../../runtime/http/listen";
import { Tokens, loadTokenSecret } from "../../../runtime/http/tokens";
import type { Closable, Started } from "../../../runtime/lifecycle";
import { createLog } from "../../../runtime/log/log";
import { systemClock } from "../../../runtime/systemClock";
import { startFiles } from "../../../services/files/startFiles";
import { startIdentity } from "../../../services/identity/startIdentity";
import { startIndexer } from "../../../services/indexer/startIndexer";
import { startKeeper } from "../../../services/keeper/startKeeper";
import { addNostrRelay } from "../../../services/nostr/startNostrRelay";
import { sequencerOf } from "../../../services/sequencer/service";
import type { SiteConfig } from "../../../services/supervisor/siteConfig";
import { startWeb } from "../../../services/web/startWeb";
import { freePort } from "../../../devnet/nodes/nodes";
import { writeDeploymentFile } from "../deploymentFile";
import { listenForRpc } from "../endpoints/loopback";
import { hardhatChain, siteOf } from "./siteFile";
import { temporaryFolder } from "../temporaryFolder";

export const CONTRACT = `0x${"cc".repeat(20)}`;
const CONTRACTS = [
  "ValidatorRegistry",
  "Rollup",
  "RollupVault",
  "GameRegistry",
  "GameAssets",
  "COSStaking",
  "World",
  "Polls",
  "AccessManager",
  "StakeGovernor",
];
const KEEPER = new Wallet(id("keeper"));
const CID = fileIdOf(Buffer.from("a file")).cid;

export const call = (n: number) => ({
  jsonrpc: "2.0",
  id: 1,
  method: "eth_call",
  params: [{ data: toBeHex(n) }, "latest"],
});
export const times = <Value>(count: number, each: (at: number) => Value) =>
  Array.from({ length: count }, (_, at) => each(at));

/** Returns the calldata of a ballot that is well formed, so that the keeper simulates it. */
function ballot(): string {
  const inputs = POLLS.dynamic.getFunction("vote")?.inputs ?? [];
  const [pollId, empty] = AbiCoder.defaultAbiCoder().getDefaultValue(inputs);
  const signed = inputs[1]?.components?.map(({ name }, at) => (name === "payee" ? KEEPER.address : empty[at]));
  return POLLS.dynamic.encodeFunctionData("vote", [pollId, signed]);
}

/** Starts the servers of a site whose chain has two endpoints that count their calls. No background loop runs. */
export async function startSite(closables: Closable[], { hasVisitorUrl = true, web = {} } = {}) {
  const calls = { own: 0, visitors: 0 };
  const logged: string[] = [];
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
  const own = await endpoint("own");
  const visitors = await endpoint("visitors");
  const folder = temporaryFolder("site-");
  mkdirSync(join(folder, "assets"));
  const deployment = writeDeploymentFile(31_337, Object.fromEntries(CONTRACTS.map((name) => [name, CONTRACT])));
  const place = async (settings = {}) => ({ port: await freePort(), ...settings });
  const site = siteOf(
    {
      chains: [{ ...hardhatChain(deployment, own), ...(hasVisitorUrl && { visitorRpcUrl: visitors }) }],
      web: await place({ appDirectory: folder, proxies: ["127.0.0.1"], ...web }),
      indexer: await place({ follow: false }),
      files: await place(),
      nostr: await place(),
      identity: await place(),
      keeper: await place({ sender: { privateKey: KEEPER.privateKey } }),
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
  // The keeper checks its contracts when it starts, which no visitor has caused.
  calls.own = 0;
  const origin = `http://127.0.0.1:${site.web.port}`;
  const tokens = new Tokens(loadTokenSecret(site.tokenSecretFile));
  /** Returns the headers of a client at an address. Without `client`, it has no token. */
  const from = (address: number, client?: number) => ({
    "x-forwarded-for": `10.0.0.${address}`,
    ...(client !== undefined && { authorization: `Bearer ${tokens.issue(`client:${address}-${client}`, 3_600)}` }),
  });
  async function send(headers: object, path: string, body?: object | string, method = body ? "POST" : "GET") {
    // `fetch` would take more CPU time than the site that it floods.
    const sent = request(origin + path, { method, headers: { ...headers, "content-type": "application/json" } });
    sent.end(typeof body === "object" ? JSON.stringify(body) : body);
    const [response] = (await once(sent, "response")) as [IncomingMessage];
    await finished(response.resume());
    return response.statusCode;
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
export const FLOODS: Record<string, (site: Site) => (headers: object, n: number) => Promise<unknown>> = {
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
