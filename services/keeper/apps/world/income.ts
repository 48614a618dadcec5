import { COS_TOKEN } from "../../../../protocol/abi/cosToken";
import { WORLD } from "../../../../protocol/abi/world";
import { decodeCallResult } from "../../../../runtime/chain/callResult";
import { readNumber, type KeeperJob } from "../../job";
import { RevenueKeeper, type Holding } from "../../revenueKeeper";

/** Forwards the world's income from land and creations, which is its balance of COS. */
export const WORLD_INCOME_JOB: KeeperJob = {
  contract: "World",
  open: async (deps, world) =>
    new RevenueKeeper(deps, world, async (signal) => {
      const call = { to: world, data: WORLD.encodeFunctionData("COS") };
      const token = decodeCallResult(WORLD, "COS", `${await deps.request("eth_call", [call, "latest"], signal)}`);
      const holding: Holding = {
        token,
        amountOf: (own) => readNumber(deps, token, COS_TOKEN.encodeFunctionData("balanceOf", [world]), own),
        dataOf: async () => WORLD.encodeFunctionData("creditRevenue"),
      };
      return [holding];
    }),
};
