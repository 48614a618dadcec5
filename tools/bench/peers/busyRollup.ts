import { LOCAL } from "../../../devnet/differences";
import type { LocalNetwork } from "../../../devnet/network";
import { until } from "../../../devnet/site/passTime";
import { rollupTraffic } from "../soak/steadyTraffic";
import { sumOf } from "./figures";

const BUSY_MS = 30_000;

/** A batch's number, and the block in which it was posted or certified. */
export interface BatchEvent {
  readonly batch: bigint;
  readonly block: number;
}

export interface Certification {
  readonly batches: number;
  /** The mean time from a batch's posting to its certification, counted in the chain's blocks. */
  readonly meanMs: number;
}

/**
 * Returns the blocks from each batch's posting to the first certificate that covers it, which may be that of a later
 * batch. Batches without one are left out.
 */
export function certificationDelays(posted: readonly BatchEvent[], certified: readonly BatchEvent[]): number[] {
  return posted.flatMap(({ batch, block }) => {
    const certificate = certified.find((each) => each.batch >= batch);
    return certificate === undefined ? [] : [certificate.block - block];
  });
}

/** Waits until the batches that were posted from a block on are certified. */
async function certification({ home }: LocalNetwork, fromBlock: number): Promise<Certification> {
  const rollup = home.deployment.rollup?.rollup;
  if (rollup === undefined) throw new Error("the home chain has no rollup");
  const eventsOf = async (name: "BatchPosted" | "BatchCertified"): Promise<BatchEvent[]> => {
    const logs = await rollup.queryFilter(rollup.filters[name](), fromBlock);
    return logs.map(({ args, blockNumber }) => ({ batch: args.number, block: blockNumber }));
  };
  const posted = await eventsOf("BatchPosted");
  let delays: number[] = [];
  await until("the certification of all batches", async () => {
    delays = certificationDelays(posted, await eventsOf("BatchCertified"));
    return delays.length === posted.length;
  });
  const meanMs = (1_000 * LOCAL.chains.blockSeconds * sumOf(delays)) / delays.length;
  return { batches: posted.length, meanMs: Math.round(meanMs) };
}

/** Opens accounts on the rollup, and returns a function that keeps it busy with deposits and transfers for a while. */
export async function prepareBusyRollup(network: LocalNetwork): Promise<() => Promise<Certification>> {
  const round = await rollupTraffic(network);
  await certification(network, 0);
  return async () => {
    const fromBlock = (await network.home.provider.getBlockNumber()) + 1;
    const end = performance.now() + BUSY_MS;
    while (performance.now() < end) await round();
    return certification(network, fromBlock);
  };
}
