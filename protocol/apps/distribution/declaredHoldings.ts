import type { Log } from "ethers";
import { DISTRIBUTIONS } from "../../abi/distributions";
import type { Holding } from "../../token/allocation";

/**
 * Returns the initial holdings to pass to `createQSC` in order to fund a distribution. They are read from the logs of
 * the transaction that declared the distribution.
 */
export function declaredHoldings(logs: readonly Log[]): Holding[] {
  const declared = logs.map((log) => DISTRIBUTIONS.parseLog(log)).find((event) => event !== null);
  if (declared === undefined) throw new Error("the transaction did not declare a token distribution");
  const { allocations, holders } = declared.args;
  return allocations.map(({ amount }, at) => ({ account: holders[at] as string, amount }));
}
