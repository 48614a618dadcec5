import { observeFailure } from "../../../runtime/log/observeFailure";
import type { TransactionAccount } from "../../../runtime/txManager/transactionStore";
import { chainOf } from "../../config/config";
import type { Context } from "../../role/role";
import { ChainAccess } from "../chainAccess";
import type { ChainPlan } from "../pruning";
import { CostReader } from "./costReader";

/** The pause after each transaction, which leaves the RPC endpoints' rate limits to the relayer's roles. */
const PAUSE_MS = 100;
const MAX_FAILURES_IN_ROW = 5;

type Deps = Pick<Context, "config" | "store" | "log" | "metrics"> & { readonly clock: Pick<Context["clock"], "sleep"> };

/**
 * Returns the part of pruning that records the costs of final transactions, which are themselves deleted after a day.
 * A failure does not hold up pruning, because every round of that day tries again. A backlog does, because late pruning
 * only takes disk space, while the cost of a pruned transaction is lost.
 */
export function costRecorder(deps: Deps): ChainPlan {
  const { config, store } = deps;
  return async (chainId, block, signal) => {
    const reader = new CostReader(new ChainAccess(chainOf(config, chainId)), block.number, signal);
    const accounts = (await store.costs.senders(chainId)).map((sender) => ({ chainId, sender }));
    for (const account of accounts) await record(deps, reader, account, signal);
    return accounts.map((account) => () => store.costs.prune(account, block.timestamp));
  };
}

/** One receipt that cannot be read must not hold up those after it, but an outage ends the round. */
async function record(deps: Deps, reader: CostReader, account: TransactionAccount, signal: AbortSignal): Promise<void> {
  const { store, clock } = deps;
  let failuresInRow = 0;
  for (const nonce of await store.costs.unrecordedNonces(account)) {
    try {
      const cost = await reader.minedOf(await store.costs.signedWith(account, nonce));
      if (cost !== undefined) await store.costs.add(account, cost);
      failuresInRow = 0;
    } catch (error) {
      signal.throwIfAborted();
      observeFailure(deps, "pruning", { kind: "failed", part: "costs", error });
      failuresInRow += 1;
      if (failuresInRow === MAX_FAILURES_IN_ROW) return;
    }
    await clock.sleep(PAUSE_MS, signal);
  }
}
