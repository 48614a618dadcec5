import { Store } from "../../relayer/store/store";
import { catchUp } from "../../test/support/endpoints/catchUp";
import { readArguments } from "../arguments";

/**
 * Measures how long a validator that joins months after deployment takes to sync. It counts the RPC requests and
 * computes the time from a fixed latency, so the result does not depend on this machine. `--days` sets how late the
 * validator joins.
 */
const BLOCKS_PER_DAY = 192_000n;
const RANGES = [1_000, 5_000] as const;
/** Simulated latency of an `eth_getLogs` request over the internet. */
const LATENCY_MS = 100;
/** Simulated rate limit: all RPC endpoints reject requests for 0.3 seconds out of every 10. */
const REJECTION = { milliseconds: 300, everyMs: 10_000 } as const;

async function main(): Promise<void> {
  const days = BigInt(readArguments({ days: 90 }).options.days);
  const shape = { blocks: days * BLOCKS_PER_DAY, every: 20_000n, messages: 1, payloadBytes: 100 };
  for (const range of RANGES) {
    const store = await Store.open({ sqlite: ":memory:" });
    const { questions, rejected, seconds } = await catchUp(store, {
      shape,
      range,
      queryTimeoutMs: LATENCY_MS,
      rejection: REJECTION,
    });
    await store.close();
    console.log(
      `${days} days are ${shape.blocks} blocks; by ${range}: ${questions} questions, ${rejected} of them refused, ` +
        `${Math.round(seconds / 60)} min at ${LATENCY_MS} ms an answer`,
    );
  }
}

void main().then(() => process.exit(0));
