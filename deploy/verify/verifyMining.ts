import type { Deployment } from "../deployment";
import { finding, type Finding } from "../finding";

/** Compares `ConsumptionMining` with the parameters. */
export async function verifyMining({ mining, parameters, record }: Deployment): Promise<readonly Finding[]> {
  if (mining === undefined) return [];
  return [
    finding("ConsumptionMining token", record.contracts.COSToken?.address ?? "none", await mining.COS()),
    finding("ConsumptionMining commission", parameters.miningCommissionBps, await mining.COMMISSION_BPS()),
  ];
}
