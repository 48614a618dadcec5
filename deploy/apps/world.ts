import { DeploymentError } from "../deploymentError";
import type { EnvironmentReader } from "../parameters/environment";
import { COS } from "../parameters/token";

/** Land and complaints, on the home chain. Both amounts are wei of COS, and never change. */
export interface WorldParameters {
  readonly landPrice: bigint;
  readonly complaintFee: bigint;
}

/** The white papers name neither amount. */
export const WORLD: WorldParameters = { landPrice: 100n * COS, complaintFee: 100n * COS };

/** The land's metadata. It never changes, so it depends on no host. */
export const LAND_URI = `data:application/json,${encodeURIComponent(JSON.stringify({ name: "Land" }))}`;

export function readWorld(read: EnvironmentReader): WorldParameters {
  const amount = (key: string, usual: bigint): bigint => {
    const whole = read.integer(key, usual / COS);
    if (whole === 0n) throw new DeploymentError("must be at least 1 COS, to discourage spam.", { key });
    return whole * COS;
  };
  return {
    landPrice: amount("LAND_PRICE", WORLD.landPrice),
    complaintFee: amount("COMPLAINT_FEE", WORLD.complaintFee),
  };
}
