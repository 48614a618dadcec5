import { setTimeout as delay } from "node:timers/promises";
import { SequencerApi } from "../../sdk/layer2/sequencerApi";
import type { ChaosNetwork } from "./network";
import type { Gamers } from "./gamers";
import type { Messenger } from "./actors/messenger";
import type { Promises } from "./site/promises";

/** Time limit for all pending work to settle. It covers one L2 challenge window and the backlog that follows it. */
const TIMEOUT_MS = 900_000;
const POLL_MS = 3_000;
/** Time to wait for the most recent blocks to become final. */
const FINAL_MS = 10_000;

/**
 * Waits until all messages, withdrawals, L2 transactions and service guarantees are settled.
 * @returns An empty list on success, or a description of everything still unsettled when the time limit expires.
 */
export async function settle(
  {
    network,
    messenger,
    gamers,
    promises,
    say,
  }: {
    readonly network: ChaosNetwork;
    readonly messenger: Messenger;
    readonly gamers: Gamers;
    readonly promises: Promises;
    readonly say: (line: string) => void;
  },
  signal: AbortSignal,
): Promise<readonly string[]> {
  const deadline = performance.now() + TIMEOUT_MS;
  let asked = false;
  let told: string | undefined;
  for (;;) {
    let left = await onTheWay(network, messenger, gamers, signal).catch((error: unknown) => [String(error)]);
    if (left.length === 0 && !asked) {
      asked = true;
      const taken = await gamers.clearUp();
      say(`settled; ${taken} transactions had been taken without an answer`);
      await delay(FINAL_MS, undefined, { signal });
      continue;
    }
    if (left.length === 0) left = await promises.broken();
    if (left.length === 0) return [];
    if (left[0] !== told) {
      told = left[0];
      say(`waiting for ${left.length}, such as: ${told}`);
    }
    if (performance.now() > deadline) return left.map((what) => `not settled after ${TIMEOUT_MS / 1_000} s: ${what}`);
    signal.throwIfAborted();
    await delay(POLL_MS, undefined, { signal });
  }
}

async function onTheWay(
  { home, remote, sequencerUrl }: ChaosNetwork,
  messenger: Messenger,
  gamers: Gamers,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const left: string[] = [];
  for (const [from, to] of [
    [home, remote],
    [remote, home],
  ] as const) {
    const [{ outSeq, ackSeq }, { inSeq }] = await Promise.all([
      from.deployment.gateway.laneState(to.node.chainId),
      to.deployment.gateway.laneState(from.node.chainId),
    ]);
    if (inSeq !== outSeq || ackSeq !== outSeq) {
      left.push(`${from.name} → ${to.name}: ${outSeq} sent, ${inSeq} executed, ${ackSeq} acknowledged`);
    }
  }
  if (left.length === 0) {
    const unclaimed = await messenger.reclaimAll(signal);
    if (unclaimed > 0) left.push(`${unclaimed} failed exchanges were not taken back`);
  }
  const { pending, sealed, posted, certified } = await new SequencerApi(sequencerUrl, fetch).info();
  if (pending.transactions > 0) left.push(`${pending.transactions} transactions of layer 2 wait for a batch`);
  if (posted < sealed) left.push(`batch ${sealed} is sealed, ${posted} is posted`);
  if (certified < posted) left.push(`batch ${posted} is posted, ${certified} is certified`);
  const head = await home.deployment.rollup?.rollup.head();
  if (head === undefined || head.queue !== head.queueLength) left.push("entries of the queue wait");
  const exits = await gamers.claimExits(signal);
  if (exits > 0) left.push(`${exits} exits are not paid`);
  return left;
}
