import { onlyDelivers, type RelayerConfig } from "../../config/config";
import { balanceCheck, type BalanceDeps } from "./balanceCheck";
import { dataDirectories, diskChecks } from "./diskChecks";
import { failoverChecks } from "./failoverCheck";
import { livenessCheck } from "./livenessCheck";
import { rollupCheck, sequencerCheck } from "./rollupChecks";
import { scheduleCheck, type ScheduleDeps } from "./scheduleCheck";
import { quorumCheck, signerSetCheck } from "./signerSetChecks";
import type { StateCheck } from "./stateCheck";
import { validatorCheck } from "./validatorCheck";

interface RelayerCheckDeps extends BalanceDeps, ScheduleDeps {
  /** The addresses of the signing keys that the relayer holds. Empty if it does not sign. */
  readonly signers: readonly string[];
  readonly sender: string | undefined;
  /** True if the relayer's own process is not ready, so that its signer must be asked like any other. */
  readonly isDown?: boolean;
}

/** Returns every check that applies to a relayer. Both its monitor and `relayer status` run exactly this list. */
export function relayerChecks(config: RelayerConfig, deps: RelayerCheckDeps): readonly StateCheck[] {
  const { signers, sender, clock } = deps;
  const checks: StateCheck[] = [];
  for (const access of deps.access.values()) {
    const { chainId, accessManager, registry, liveness } = access.config;
    checks.push(signerSetCheck(access, signers, clock));
    if (accessManager !== undefined) checks.push(scheduleCheck(access, accessManager, deps));
    if (registry !== undefined && signers.length > 0) {
      const ready = deps.isDown === true ? [] : signers;
      checks.push(quorumCheck(config, access, registry, ready), validatorCheck(access, registry, signers));
      if (liveness !== undefined) checks.push(livenessCheck(access, { registry, liveness }, signers));
    }
    const isSequencer = config.roles.sequencer && config.rollup?.chainId === chainId;
    if (sender !== undefined && config.send) checks.push(balanceCheck(access, sender, deps, isSequencer));
    if (config.rollup?.chainId !== chainId || onlyDelivers(config)) continue;
    checks.push(rollupCheck(access, config.rollup.address));
    if (sender !== undefined && config.roles.sequencer) {
      checks.push(sequencerCheck(access, config.rollup.address, sender));
    }
  }
  return [...checks, ...failoverChecks(config), ...diskChecks(dataDirectories(config))];
}
