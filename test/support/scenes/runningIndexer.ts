import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { ZeroHash } from "ethers";
import type { IndexedChain } from "../../../protocol/api/indexerApi";
import { createLog } from "../../../runtime/log/log";
import type { Clock } from "../../../runtime/ports";
import { ROUTES } from "../../../services/indexer/api/routes/routes";
import { indexerChainOf, indexerSettings, type IndexerConfig } from "../../../services/indexer/indexerConfig";
import { startIndexer } from "../../../services/indexer/startIndexer";
import { siteChainOf, siteChainSchema } from "../../../services/site/siteChain";
import { expectDeepEqual } from "../expectDeepEqual";
import { temporaryFolder } from "../temporaryFolder";
import { until } from "../until";

/** An indexer sends several requests per poll even if nothing has changed, so a shorter interval wastes CPU time. */
const POLL_MS = 100;

export interface ChainSettings extends Readonly<Record<string, unknown>> {
  readonly name: string;
  /** Content of the deployment's record. */
  readonly deploymentFile: object;
}

export type RunningIndexer = Awaited<ReturnType<typeof runIndexer>>;

/** Runs an index in this process. Each answer that a test reads is checked against the route's published schema. */
export async function runIndexer(chains: readonly ChainSettings[], settings: object = {}, clock?: Clock) {
  const folder = temporaryFolder("index-");
  const given = chains.map(({ deploymentFile, epochLength, ...chain }, at) => {
    writeFileSync(join(folder, `${chain.name}.json`), JSON.stringify(deploymentFile));
    const votes = epochLength === undefined ? undefined : { epochLength, trustedBlock: ZeroHash };
    const parsed = siteChainSchema.parse({ ...chain, votes, deployment: `${chain.name}.json` });
    const resolved = siteChainOf(parsed, at, folder);
    const visitorRpc = { url: parsed.visitorRpcUrl ?? `${resolved.endpoints[0]?.url}`, totalCallsPerSecond: 1_000_000 };
    return indexerChainOf(resolved, parsed.lockboxes, visitorRpc);
  });
  const config: IndexerConfig = {
    ...indexerSettings.parse({ pollMs: POLL_MS, requestsPerSecond: 10_000 }),
    host: "127.0.0.1",
    port: 0,
    proxies: [],
    peers: { static: [], fromRegistry: false },
    chains: given,
    store: { sqlite: join(folder, "indexer.sqlite") },
    directory: folder,
    ...settings,
  };
  const warnings: string[] = [];
  const log = createLog({ operator: "indexer", level: "warn" }, { write: (line) => void warnings.push(line) });
  const { address: url, parts, closables } = await startIndexer(config, log, clock);
  const end = new AbortController();
  const working = Promise.all(parts.map((part) => part(end.signal)));
  const request = (path: string, init?: RequestInit): Promise<Response> => fetch(`${url}/api${path}`, init);
  async function get<Value>(path: string): Promise<Value> {
    const response = await request(path);
    const body: unknown = await response.json();
    expect(response.status, `${path}: ${JSON.stringify(body)} ${warnings.at(-1)}`).to.equal(200);
    const route = ROUTES.find((each) => new RegExp(`^${each.path.replace(/:\w+/g, "[^/]+")}(\\?|$)`).test(path));
    expectDeepEqual(route?.output.parse(body), body, path);
    return body as Value;
  }
  /** Polls a path until its answer is wanted. */
  async function untilResponse<Value>(
    condition: string,
    path: string,
    isWanted: (value: Value) => unknown,
  ): Promise<Value> {
    let body: unknown;
    const hasResponded = async (): Promise<boolean> => {
      const response = await request(path);
      body = await response.json();
      return response.ok && Boolean(isWanted(body as Value));
    };
    await until(condition, hasResponded, {
      minPause: config.pollMs / 2,
      details: () => `${path} returns ${JSON.stringify(body)}: ${warnings.at(-1)}`,
    });
    return get(path);
  }
  /**
   * Waits until each chain is read up to its block. It waits for one advance of the index at a time, so it fails only
   * if the index stalls, and not because there are many blocks to read.
   */
  async function reached(...blocks: number[]): Promise<IndexedChain[]> {
    const missing = (all: readonly IndexedChain[]): number =>
      all.reduce((sum, { read }, at) => sum + Math.max(0, (blocks[at] ?? -1) - (read?.block ?? -1)), 0);
    for (let before = Number.POSITIVE_INFINITY; ;) {
      const all = await untilResponse<IndexedChain[]>(
        "the indexer reads more blocks",
        "/chains",
        (now) => missing(now) < before,
      );
      before = missing(all);
      if (before === 0) return all;
    }
  }
  return {
    url,
    config,
    warnings,
    request,
    get,
    until: untilResponse,
    reached,
    async stop(): Promise<void> {
      if (end.signal.aborted) return;
      end.abort();
      await working;
      for (const closable of closables) await closable.close();
    },
  };
}
