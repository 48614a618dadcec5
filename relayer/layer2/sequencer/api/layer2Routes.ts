import { rollupDomain } from "../../../../protocol/layer2/batches/certificate";
import type { DataRoute } from "../../../config/config";
import type { Shares } from "../quotas/shares";
import type { Sequencer } from "../sequencer";
import { batchRoutes, type ChainArchive } from "./batchRoutes";
import { jsonOf } from "./leafJson";
import { loanRoutes } from "./loanRoutes";
import { seatRoutes, type SeatRoutesDeps } from "./seatRoutes";
import { stateOf, stateRoutes } from "./stateRoutes";
import type { SubmissionRate } from "./submissionRate";
import { transactionRoutes } from "./transactionRoutes";
import type { Router } from "./router";

export interface RollupApiDeps extends SeatRoutesDeps {
  readonly mode: DataRoute;
  readonly fastStakes: ReadonlyMap<number, bigint>;
  readonly sequencer: Pick<Sequencer, "intake" | "state" | "progress" | "receipts" | "batch" | "shares">;
  readonly archive?: ChainArchive;
}

/** Adds layer 2's public API. */
export function addRollupRoutes(api: Router, deps: RollupApiDeps, rate: SubmissionRate): void {
  const { sequencer, archive, chainId, rollup, mode } = deps;
  const { progress } = sequencer;

  api.get("/rollup", async () => {
    const { engine } = stateOf(sequencer);
    const { open } = engine;
    return {
      chainId: chainId.toString(),
      rollup,
      mode,
      fastStakes: [...deps.fastStakes].map(([asset, wager]) => ({ asset, stake: wager.toString() })),
      pending: {
        batch: (engine.sealed + 1n).toString(),
        ...(open !== undefined && { time: open.header.time.toString() }),
        nextLeaf: engine.ledger.nextLeaf,
        queue: engine.ledger.queue.toString(),
        transactions: open?.transactions ?? 0,
      },
      ...(jsonOf({ ...progress }) as object),
    };
  });

  transactionRoutes(api, sequencer, rate, deps.seats?.tokens);
  const lend: Shares["lend"] = (lender, loan) => {
    stateOf(sequencer);
    return sequencer.shares.lend(lender, loan);
  };
  const loansOf: Shares["loansOf"] = (owner) => {
    stateOf(sequencer);
    return sequencer.shares.loansOf(owner);
  };
  loanRoutes(api, { lend, loansOf }, rollupDomain({ chainId, rollup }), rate);
  seatRoutes(api, deps, rate);
  stateRoutes(api, sequencer);
  batchRoutes(api, sequencer, archive);
}
