import type { EndpointPool } from "../../chain/endpoints/endpointPool";
import { median } from "../../chain/endpoints/median";
import { quantity } from "../../chain/endpoints/quantity";
import { gasLimitFor } from "./gasLimit";

/**
 * Estimates the gas limit of a no-op, which is an empty payment from an account to itself. Its cost differs between
 * chains and hard forks.
 *
 * Pools reject a limit that is too low, while unused gas is free. The highest estimate therefore counts if it is within
 * `affordable`. Beyond that, no single endpoint can raise the limit above the median.
 * @param affordable A gas limit that the account can pay for, such as that of the call that the no-op replaces.
 * @throws `NoResponseError` if no endpoint returns an estimate.
 */
export async function estimateNoopGas(
  pool: Pick<EndpointPool, "survey">,
  sender: string,
  affordable: bigint,
  signal: AbortSignal,
): Promise<bigint> {
  const payment = { from: sender, to: sender };
  const limits = await pool.survey(
    async (endpoint) => gasLimitFor(quantity(await endpoint.ask("eth_estimateGas", [payment], signal), "gas estimate")),
    signal,
  );
  return limits.reduce((best, limit) => (limit > best && limit <= affordable ? limit : best), median(limits));
}
