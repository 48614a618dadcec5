import { fork } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, statSync } from "node:fs";
import { availableParallelism, tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { endWithParent } from "../../devnet/endWithParent";
import type { IndexedChain, WholeMessage } from "../../protocol/api/indexerApi";
import { readResponseText, httpRequest } from "../../runtime/http/httpRequest";
import { eventKey } from "../../services/indexer/entities";
import {
  GATEWAY_ADDRESS,
  PER_BLOCK,
  SOURCE,
  TARGET,
  idOf,
  senderOf,
  serveChains,
  timeOf,
  transactionOf,
} from "./indexer/generatedChains";
import { bytesPerTransfer } from "./indexer/transferBytes";
import { readArguments } from "../arguments";
import { percentile } from "../../devnet/traffic/observer";
import { record } from "./record";

/**
 * Benchmarks the indexer. It reads one million messages from two generated chains over JSON-RPC into SQLite, and then
 * serves HTTP requests for random messages. It also measures the storage of a layer 2 transfer. The results are saved only if `--messages` has its default value.
 */
const RECORDED = { messages: 1_000_000 };
const MESSAGES = readArguments(RECORDED).options.messages;
const BLOCKS = Math.ceil(MESSAGES / PER_BLOCK);
const REQUESTS = 300;
const MIN_EVENTS_PER_SECOND = 2_000;
const MAX_P95_MS = 20;

const keyOf = (seq: number): string => eventKey(timeOf(Math.ceil(seq / PER_BLOCK)), 0, 0, 0);

const PATHS: Readonly<Record<string, (seq: number) => string>> = {
  message: (seq) => `/messages/${idOf(seq)}`,
  messages: (seq) => `/messages?before=${keyOf(seq)}`,
  messagesOfLane: (seq) => `/messages?lane=${SOURCE}-${TARGET}&before=${keyOf(seq)}`,
  messagesOfAddress: (seq) => `/messages?address=${senderOf(seq)}`,
  eventsOfAddress: (seq) => `/events?address=${senderOf(seq)}`,
  eventsByName: (seq) => `/events?name=BatchDelivered&before=${keyOf(seq)}`,
  searchHash: (seq) => `/search?q=${transactionOf(seq)}`,
  searchNumber: (seq) => `/search?q=${seq}`,
  lanes: () => "/lanes",
  operations: () => "/operations",
};

async function measure(url: string, began: number, folder: string) {
  const get = async <Value>(path: string): Promise<Value> => {
    const response = await httpRequest(new URL(`${url}/api${path}`), new AbortController().signal);
    const text = await readResponseText(response, 2 ** 24);
    if (response.status !== 200) throw new Error(`${path}: ${text}`);
    return JSON.parse(text) as Value;
  };
  while (!(await get<IndexedChain[]>("/chains")).every(({ read }) => read?.block === BLOCKS)) await delay(500);
  const eventsPerSecond = Math.round((BLOCKS * (PER_BLOCK + 2)) / ((performance.now() - began) / 1_000));
  const { status, acknowledged } = await get<WholeMessage>(`/messages/${idOf(MESSAGES)}`);
  if (status !== "executed" || acknowledged === undefined) {
    throw new Error(
      `the indexer should report the last message as executed and acknowledged, but its status is ${status} and ` +
        `its acknowledgment is ${acknowledged === undefined ? "missing" : "present"}`,
    );
  }
  const p95Ms: Record<string, number> = {};
  for (const [name, pathOf] of Object.entries(PATHS)) {
    const times: number[] = [];
    while (times.length < REQUESTS) {
      const asked = performance.now();
      await get(pathOf(1 + Math.floor(Math.random() * MESSAGES)));
      times.push(performance.now() - asked);
    }
    p95Ms[name] = Number(percentile(times, 95).toFixed(1));
  }
  const bytesPerMessage = Math.round(statSync(join(folder, "indexer.sqlite")).size / MESSAGES);
  return { cores: availableParallelism(), messages: MESSAGES, eventsPerSecond, bytesPerMessage, p95Ms };
}

async function main(): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "bench-index-"));
  const endpoint = await serveChains(BLOCKS);
  const chains = [SOURCE, TARGET].map((chainId) => ({
    name: `chain-${chainId}`,
    rpcUrls: [`${endpoint.url}/${chainId}`],
    logRange: 50,
    requestTimeoutMs: 60_000,
    deploymentFile: { chainId, contracts: { Gateway: { address: GATEWAY_ADDRESS, block: 0 } } },
  }));
  const settings = { pollMs: 1_000, requestsPerSecond: 100_000, store: { sqlite: join(folder, "indexer.sqlite") } };
  const began = performance.now();
  const indexer = fork(join(__dirname, "indexer/indexerProcess.ts"), [JSON.stringify([chains, settings])]);
  endWithParent(indexer);
  try {
    const [url] = (await once(indexer, "message")) as [string];
    const results = { ...(await measure(url, began, folder)), bytesPerTransfer: await bytesPerTransfer(folder) };
    console.log(results);
    if (MESSAGES === RECORDED.messages) record("indexer", results);
    if (results.eventsPerSecond < MIN_EVENTS_PER_SECOND || Math.max(...Object.values(results.p95Ms)) > MAX_P95_MS) {
      console.warn(`missed the aim of ${MIN_EVENTS_PER_SECOND} events a second, and a p95 of at most ${MAX_P95_MS} ms`);
    }
  } finally {
    indexer.kill();
    await endpoint.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}

void main();
