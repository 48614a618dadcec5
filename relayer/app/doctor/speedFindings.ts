import { ROLLUP } from "../../../protocol/abi/rollup";
import { isLocalChain } from "../../../protocol/chains";
import { chainOf, followsRollup, type RelayerConfig } from "../../config/config";
import { judgeMachine, type MeasureMachine } from "../../layer2/speed/judgeMachine";
import { ChainAccess } from "../chainAccess";
import { failedFinding, wrongDeploymentHint, type Finding } from "./finding";

const SUBJECT = "machine";
const CHECK = "is fast enough to follow the rollup";

/**
 * Measures this machine against the rollup's rates on chain. Returns no findings for a relayer that does not follow the
 * rollup, or on a local chain. Run it after all other checks have ended, because they would slow it down.
 */
export async function speedFindings(
  config: RelayerConfig,
  measure: MeasureMachine,
  signal: AbortSignal,
): Promise<readonly Finding[]> {
  const { rollup } = config;
  if (rollup === undefined || !followsRollup(config) || isLocalChain(rollup.chainId)) return [];
  const chain = chainOf(config, rollup.chainId);
  let remedy = `Check the RPC endpoints. ${wrongDeploymentHint(chain)}`;
  try {
    const rates = await new ChainAccess(chain).view(ROLLUP, rollup.address, "workRates", [], signal);
    remedy = "Run doctor again, or add --skip-speed-check.";
    const { kind, ...texts } = judgeMachine(await measure(rates), rollup.chainId);
    return [{ subject: SUBJECT, check: CHECK, ok: kind !== "failure", isWarning: kind === "warning", ...texts }];
  } catch (error) {
    return [failedFinding(SUBJECT, CHECK, remedy, error)];
  }
}
