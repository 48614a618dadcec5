import { join, resolve } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { buildArtifacts } from "../../deploy/contracts";
import type { LocalChain } from "../../devnet/network";
import { startPlayground, type Playground } from "../../devnet/site/playground";
import { percentile } from "../../devnet/traffic/observer";
import { bridgeToken } from "../../devnet/traffic/traffic";
import { useFastKeccak } from "../../runtime/fastKeccak";
import { FaultyEndpoint } from "../../test/support/endpoints/faultyEndpoint";
import { npmStart } from "../../test/support/processes/npmStart";
import { usageOf } from "./processTree";
import { record } from "./record";

/**
 * Measures the process count, memory and disk writes of `npm start`.
 *
 * It then runs the same network without players or traffic, with two RPC providers per chain. It counts the RPC calls
 * from each process to each chain, and measures the CPU time of all processes, including the proxies that count the
 * calls. Finally, it measures the latency of single messages sent after an idle period. Requires Linux's /proc.
 */
const DATA = resolve(__dirname, "../../.data/bench-idle");
const PROVIDERS = 2;
/** How long to wait for the initial deposits to be posted and certified. */
const SETTLE_MS = 20_000;
/**
 * Duration of the idle measurement. It equals one uptime period of the local network, which ends with a transaction.
 */
const IDLE_MS = 60_000;
const MESSAGES = 6;
/** How long to wait after a delivery for its acknowledgment to become final and for all processes to be idle again. */
const QUIET_MS = 8_000;
const BLOCK_MS = 450;
const POLL_MS = 20;
const TIMEOUT_MS = 60_000;
/** Time in which `npm start` creates its examples and finishes its first minute of frequent traffic. */
const OPENING_MS = 180_000;

const round = (value: number): number => Number(value.toFixed(2));

/** Measures what `npm start` itself uses once it is idle. */
async function measureFootprint() {
  const network = npmStart(["--name", "bench-start"]);
  try {
    await network.waitForLine(/ready for players/);
    console.log("npm start is ready. Waiting for its opening traffic to end...");
    await delay(OPENING_MS);
    const began = performance.now();
    const before = usageOf(network.pid);
    await delay(IDLE_MS);
    const { processes, memoryMegabytes, writtenBytes } = usageOf(network.pid);
    const seconds = (performance.now() - began) / 1_000;
    return {
      processes,
      memoryMegabytes: Math.round(memoryMegabytes),
      writtenBytesPerSecond: Math.round((writtenBytes - before.writtenBytes) / seconds),
    };
  } finally {
    await network.stop();
  }
}

/** RPC call counts, keyed by process and chain, and then by method. */
type Calls = Map<string, Map<string, number>>;

async function measureIdle(counted: Calls) {
  counted.clear();
  const began = performance.now();
  const used = usageOf(process.pid).cpuSeconds;
  await delay(IDLE_MS);
  const seconds = (performance.now() - began) / 1_000;
  const cores = round((usageOf(process.pid).cpuSeconds - used) / seconds);
  const calls: Record<string, number> = {};
  for (const [name, methods] of [...counted].sort(([a], [b]) => a.localeCompare(b))) {
    calls[name] = round([...methods.values()].reduce((sum, count) => sum + count, 0) / seconds);
    console.log(
      `${name}: ${calls[name]} calls a second; in all ${[...methods].map((each) => each.join(" ")).join(", ")}`,
    );
  }
  return { callsPerSecond: Math.max(...Object.values(calls)), cores, calls };
}

/**
 * Returns the median time from a message's inclusion to its delivery, in milliseconds. Each message is sent after an
 * idle period.
 */
async function measureLatency({ network, tokens }: Playground, from: LocalChain, to: LocalChain): Promise<number> {
  const samples: number[] = [];
  for (let count = 0; count < MESSAGES; count++) {
    // Vary the delay, so that messages are sent at different points of the polling and block intervals.
    await delay(QUIET_MS + count * BLOCK_MS);
    const { seq, sentAt } = await bridgeToken(tokens.gold, from, to, network);
    while ((await to.deployment.gateway.laneState(from.node.chainId)).inSeq < seq) {
      if (performance.now() > sentAt + TIMEOUT_MS) {
        throw new Error(`message ${seq} from ${from.name} did not arrive on ${to.name} within ${TIMEOUT_MS} ms`);
      }
      await delay(POLL_MS);
    }
    samples.push(Math.round(performance.now() - sentAt));
  }
  console.log(`from ${from.name} to ${to.name}: ${samples.join(", ")} ms`);
  return percentile(samples, 50);
}

async function main(): Promise<void> {
  if (process.platform !== "linux") throw new Error("this benchmark reads processor times from Linux's /proc");
  await useFastKeccak();
  const footprint = await measureFootprint();
  console.log(JSON.stringify(footprint));
  const meters: FaultyEndpoint[] = [];
  const counted: Calls = new Map();
  let playground: Playground | undefined;
  try {
    playground = await startPlayground({
      directory: join(DATA, "local"),
      artifacts: async () => buildArtifacts(),
      onProgress: (line) => console.log(line),
      endpointsOf: async (name, chain) => {
        const some = await Promise.all(Array.from({ length: PROVIDERS }, () => FaultyEndpoint.before(chain.node.url)));
        const count = (method: string, agent: string): void => {
          // All services of a site share its RPC endpoints, so tell them apart by user agent.
          const caller = `${name === "site" ? agent.replace("cos-gamenet-", "") : name} at ${chain.name}`;
          const methods = counted.get(caller) ?? new Map<string, number>();
          counted.set(caller, methods.set(method, (methods.get(method) ?? 0) + 1));
        };
        for (const meter of some) meters.push(Object.assign(meter, { onCall: count }));
        return some.map(({ url }) => url);
      },
    });
    await delay(SETTLE_MS);
    const idle = await measureIdle(counted);
    console.log(
      `at most ${idle.callsPerSecond} calls a second of one process to one chain; ${idle.cores} cores in all`,
    );
    const { home, remote } = playground.network;
    const fromHome = await measureLatency(playground, home, remote);
    const results = { ...idle, latencyMs: { fromHome, fromRemote: await measureLatency(playground, remote, home) } };
    record("idle", { ...footprint, ...results });
  } finally {
    await playground?.stop();
    await Promise.all(meters.map((meter) => meter.stop()));
  }
}

void main();
