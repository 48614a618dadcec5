import { isRoot, leavesOf } from "../../../../../protocol/files/cid";
import { backoffMs } from "../../../../../sdk/backoff";
import { sleep } from "../../../../../sdk/sleep";

const PARALLEL_BLOCKS = 3;
/** The retries of a block. Together, their pauses outlast the ten seconds over which the proxy counts requests. */
const RETRIES = { count: 5, firstMs: 500, maxMs: 8_000 } as const;
/** The time limit for one block, which allows for about 10 kB per second. */
const BLOCK_MS = 100_000;

async function fetchBlock(cid: string, signal: AbortSignal): Promise<ArrayBuffer> {
  for (let attempt = 0; ; attempt++) {
    signal.throwIfAborted();
    const limit = { signal: AbortSignal.timeout(BLOCK_MS) };
    const response = await fetch(`/ipfs/${cid}?gzip`, limit).catch(() => undefined);
    const bytes = await response?.arrayBuffer().catch(() => undefined);
    if (response?.ok && bytes !== undefined) return bytes;
    const isGone = [404, 410].includes(response?.status ?? 0);
    if (isGone || attempt === RETRIES.count) throw new Error(`cannot download block ${cid}`);
    await sleep(backoffMs(attempt, RETRIES));
  }
}

/**
 * Downloads a board. Browsers cache each of its blocks, so a second attempt continues where the first one stopped.
 * @param onProgress Called with the fraction of the blocks that have arrived.
 * @param signal Stops the download after the blocks that are in transit.
 */
export async function downloadBoard(
  cid: string,
  onProgress: (fraction: number) => void,
  signal: AbortSignal,
): Promise<Blob> {
  const leaves = isRoot(cid) ? leavesOf(new Uint8Array(await fetchBlock(cid, signal))) : [cid];
  const queue = leaves.entries();
  const blocks = [] as ArrayBuffer[];
  let arrived = 0;
  const work = async (): Promise<void> => {
    for (const [at, leaf] of queue) {
      blocks[at] = await fetchBlock(leaf, signal);
      onProgress(++arrived / leaves.length);
    }
  };
  await Promise.all(Array.from({ length: PARALLEL_BLOCKS }, work));
  return new Blob(blocks);
}
