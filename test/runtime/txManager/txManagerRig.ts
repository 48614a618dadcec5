import type { Wallet } from "ethers";
import type { LocalNode } from "../../../devnet/nodes/nodes";
import type { Clock } from "../../../runtime/ports";
import type { TransactionStore } from "../../../runtime/txManager/transactionStore";
import { systemClock } from "../../../runtime/systemClock";
import { Store } from "../../../relayer/store/store";

interface NodeTransaction {
  readonly hash: string;
  readonly from: string;
  readonly to: string;
  readonly input: string;
  readonly nonce: string;
  readonly blobVersionedHashes?: readonly string[];
}

/**
 * Creates a clock whose monotonic time advances only during `sleep`. A sender with this clock reaches each of its
 * timeouts after a fixed number of polls, however long a busy machine takes to answer them.
 */
function pollClock(): Clock {
  let elapsed = 0;
  return {
    now: systemClock.now,
    monotonic: () => elapsed,
    async sleep(milliseconds, signal) {
      const end = elapsed + milliseconds;
      await systemClock.sleep(milliseconds, signal);
      elapsed = Math.max(elapsed, end);
    },
  };
}

/** A sender's times, short enough for tests. */
export const QUICK = {
  clock: pollClock(),
  pollMs: 20,
  stuckMs: 200,
  rebroadcastMs: 100,
  displacedMs: 150,
  penaltyMs: 20,
};

export const emptyStore = async (): Promise<TransactionStore> =>
  (await Store.open({ sqlite: ":memory:" })).transactions;

/** The transactions of a wallet that the chain executed. */
export async function executedOn(node: Pick<LocalNode, "rpc">, wallet: Wallet): Promise<readonly NodeTransaction[]> {
  const head = Number(await node.rpc<string>("eth_blockNumber"));
  const numbers = Array.from({ length: head + 1 }, (_, number) => `0x${number.toString(16)}`);
  const blocks = await Promise.all(
    numbers.map((number) => node.rpc<{ transactions: NodeTransaction[] }>("eth_getBlockByNumber", [number, true])),
  );
  return blocks.flatMap((block) => block.transactions).filter(({ from }) => from === wallet.address.toLowerCase());
}
