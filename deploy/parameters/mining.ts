import { DeploymentError } from "../deploymentError";
import { parseInteger, type EnvironmentReader } from "./environment";

/** The white papers name no figure. */
export const MINING_COMMISSION_BPS = 100n;

export function readMiningCommission(read: EnvironmentReader): bigint {
  const key = "MINING_COMMISSION_BPS";
  const bps = parseInteger(key, read.optional(key) ?? `${MINING_COMMISSION_BPS}`);
  if (bps === 0n || bps > 1_000n) throw new DeploymentError(`${bps} is not from 1 to 1000 basis points`, { key });
  return bps;
}
