import { resolve } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { interoperableAddress } from "../../protocol/crosschain/message";
import { ACCOUNTS, startLocalNetwork, type LocalNetwork } from "../../devnet/network";
import { mined } from "../../sdk/chain/mined";
import { measureHeader } from "./relay/bscHeader";
import { ATTRIBUTES, PAYLOAD, PER_TRANSACTION, deployMock, sendThrough } from "./relay/messages";
import { percentile } from "../../devnet/traffic/observer";
import { record } from "./record";

/**
 * Measures the end-to-end throughput and latency of cross-chain messages. It runs two chain nodes with 450 ms blocks,
 * and four relayer processes with their databases. Throughput is timed from the first send until the last message is
 * acknowledged on the source chain.
 */
const MESSAGES = 2_000;
const LOADS = 3;
const LOW_LOAD_MESSAGES = 30;
const BLOCK_SECONDS = 0.45;
const TIMEOUT_MS = 120_000;
const POLL_MS = 20;

interface Load {
  readonly sent: number;
  readonly executed: number;
  readonly failed: number;
  readonly seconds: number;
  readonly messagesPerSecond: number;
  readonly sendSeconds: number;
  readonly deliveries: number;
}

/**
 * Sends all messages as fast as the source chain accepts them, and then checks on the target chain that each was
 * executed once and in order.
 */
async function measureLoad(network: LocalNetwork, recipient: string): Promise<Load> {
  const { home, remote } = network;
  const burst = await deployMock(home, "BurstSenderMock");
  const gateway = home.deployment.gateway;
  const target = remote.deployment.gateway;
  const before = (await gateway.laneState(remote.node.chainId)).outSeq;
  const fromBlock = (await remote.provider.getBlockNumber()) + 1;

  const began = performance.now();
  const transactions = [];
  for (let sent = 0; sent < MESSAGES; sent += PER_TRANSACTION) {
    transactions.push(await sendThrough(burst, home, recipient, PER_TRANSACTION));
  }
  for (const transaction of transactions) await mined(transaction);
  const sendSeconds = (performance.now() - began) / 1000;
  await until(async () => (await gateway.laneState(remote.node.chainId)).ackSeq >= before + BigInt(MESSAGES));
  const seconds = (performance.now() - began) / 1000;

  const batches = await target.queryFilter(target.filters.BatchDelivered(), fromBlock);
  let next = before + 1n;
  let failed = 0;
  for (const { args } of batches) {
    if (args.first !== next) {
      throw new Error(
        `the delivered batches are not consecutive: expected one to start at message ${next}, but it starts at ` +
          `${args.first}`,
      );
    }
    next = args.last + 1n;
    failed += [...args.failures.toString(2)].filter((bit) => bit === "1").length;
  }
  const executed = Number(next - 1n - before) - failed;
  const rate = Math.round(MESSAGES / seconds);
  return {
    sent: MESSAGES,
    executed,
    failed,
    seconds,
    messagesPerSecond: rate,
    sendSeconds,
    deliveries: batches.length,
  };
}

interface Latency {
  readonly samples: number;
  /** Milliseconds from finality on the source to the observed delivery on the target. */
  readonly beyondFinalityMs: { readonly p50: number; readonly p95: number };
  /** `beyondFinalityMs` minus one block interval of the target chain. */
  readonly beyondFinalityAndInclusionMs: { readonly p50: number; readonly p95: number };
}

/** Measures latency with one message at a time. */
async function measureLatency(network: LocalNetwork, recipient: string): Promise<Latency> {
  const { home, remote } = network;
  const gateway = home.deployment.gateway;
  const inclusionMs = BLOCK_SECONDS * 1000;
  const samples: number[] = [];
  for (let count = 0; count < LOW_LOAD_MESSAGES; count++) {
    const sent = await gateway.connect(home.account(ACCOUNTS.bob)).sendMessage(recipient, PAYLOAD, ATTRIBUTES, {
      gasLimit: 300_000n,
    });
    const receipt = await mined(sent);
    const { outSeq } = await gateway.laneState(remote.node.chainId);
    await until(async () => ((await home.provider.getBlock("finalized"))?.number ?? 0) >= receipt.blockNumber);
    const finalizedAt = performance.now();
    await until(async () => (await remote.deployment.gateway.laneState(home.node.chainId)).inSeq >= outSeq);
    samples.push(performance.now() - finalizedAt);
  }
  const summary = (values: readonly number[]): { p50: number; p95: number } => ({
    p50: Math.round(percentile(values, 50)),
    p95: Math.round(percentile(values, 95)),
  });
  return {
    samples: samples.length,
    beyondFinalityMs: summary(samples),
    beyondFinalityAndInclusionMs: summary(samples.map((value) => Math.max(0, value - inclusionMs))),
  };
}

async function until(done: () => Promise<boolean>): Promise<void> {
  const deadline = performance.now() + TIMEOUT_MS;
  while (!(await done())) {
    if (performance.now() > deadline) {
      throw new Error(`timed out after ${TIMEOUT_MS / 1000} s waiting for block finality or for the relayers`);
    }
    await delay(POLL_MS);
  }
}

async function main(): Promise<void> {
  const bscHeaderMs = measureHeader();
  console.log(`one header of BSC with the votes of 21 validators: ${bscHeaderMs} ms`);
  const network = await startLocalNetwork({
    directory: resolve(__dirname, "../../.data/bench"),
    operators: 4,
    blockTime: BLOCK_SECONDS,
    useAnvil: true,
    pollMs: 100,
    onProgress: (line) => console.log(line),
  });
  try {
    const target = await deployMock(network.remote, "RecipientMock");
    const recipient = interoperableAddress(BigInt(network.remote.node.chainId), await target.getAddress());
    const latency = await measureLatency(network, recipient);
    console.log(`latency at low load: ${JSON.stringify(latency)}`);
    const loads: Load[] = [];
    for (let count = 0; count < LOADS; count++) {
      const load = await measureLoad(network, recipient);
      console.log(`load: ${JSON.stringify(load)}`);
      if (load.executed !== MESSAGES) {
        throw new Error(`the load test failed: only ${load.executed} of ${MESSAGES} messages were executed`);
      }
      loads.push(load);
    }
    const median = loads.sort((a, b) => a.seconds - b.seconds)[Math.floor(LOADS / 2)];
    record("crosschain-relay", { latency, load: median, bscHeaderMs });
  } finally {
    await network.stop();
  }
}

void main();
