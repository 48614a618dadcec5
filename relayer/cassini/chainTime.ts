import type { ChainReader, Clock } from "../../runtime/ports";

/**
 * Returns the number of milliseconds until a contract's deadline, or 0 if it has passed. It uses the later of the local
 * clock and the chain's time, because local chains produce blocks only on demand. The contract makes the final check.
 * @param time Unix seconds.
 */
export async function msUntil(
  time: bigint,
  { reader, clock }: { readonly reader: Pick<ChainReader, "finalized">; readonly clock: Pick<Clock, "now"> },
  signal: AbortSignal,
): Promise<number> {
  const byClock = 1_000 * Number(time) - clock.now();
  if (byClock <= 0) return 0;
  const { timestamp } = await reader.finalized(signal);
  return Math.max(0, Math.min(byClock, 1_000 * Number(time - timestamp)));
}
