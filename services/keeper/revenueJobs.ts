import { STUDIO_REVENUE } from "../../protocol/abi/studioRevenue";
import type { UnforwardedRevenue } from "../../protocol/api/indexerApi";
import { readNumber, type KeeperJob } from "./job";
import { LAYER2_REVENUE_JOB } from "./layer2Revenue";
import { RevenueKeeper, type Holding } from "./revenueKeeper";

/** @param view The contract's function that returns the revenue of a game in a token. */
function revenueJob(contract: UnforwardedRevenue["contract"], view: "rakeDue" | "feesOf"): KeeperJob {
  return {
    contract,
    async open(deps, address) {
      const holdingOf = ({ gameId, token }: UnforwardedRevenue): Holding => {
        const args = [BigInt(gameId), token] as const;
        return {
          token,
          amountOf: (signal) => readNumber(deps, address, STUDIO_REVENUE.encodeFunctionData(view, args), signal),
          dataOf: async () => STUDIO_REVENUE.encodeFunctionData("creditRevenue", args),
        };
      };
      return new RevenueKeeper(deps, address, async (signal) => {
        const rows = await deps.ask<readonly UnforwardedRevenue[]>("/revenue/unforwarded", signal);
        return rows.filter((row) => row.contract === contract).map(holdingOf);
      });
    },
  };
}

/** The jobs that forward the game revenue that the core contracts hold. */
export const REVENUE_JOBS: readonly KeeperJob[] = [
  revenueJob("GameEngine", "rakeDue"),
  revenueJob("Marketplace", "feesOf"),
  LAYER2_REVENUE_JOB,
];
