import type { ContractTypes } from "../../deploy/contracts";
import { DAY } from "../../deploy/parameters/time";

/** Wei of COS that a position earns a day, as of the pool's last sync, while no other one begins or ends. */
export async function dailyReward(
  pool: ContractTypes["NodeStaking"] | ContractTypes["COSStaking"],
  position: bigint,
): Promise<bigint> {
  const { weight } = await pool.earningPeriodOf(position);
  return ((await pool.paidRate()) * DAY * weight) / (await pool.totalWeight());
}
