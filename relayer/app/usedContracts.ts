import { checkableContracts, type NamedContract } from "../../protocol/releases/codeMismatch";
import type { ChainConfig, RelayerConfig } from "../config/config";

/** The contracts that every role but the watchtower relies on. */
const CORE = ["Gateway", "ValidatorRegistry", "AccessManager"];
/** The rollup, and the contracts whose rules a follower applies to its batches. */
const FOLLOWED = [...CORE, "Rollup", "RollupVerifier", "SessionExecutor", "CalldataSegments", "BlobSegments"];
const SLASHING = ["Slashing", "CertificateSlashing"];

const OF_ROLE: Readonly<Record<keyof RelayerConfig["roles"], readonly string[]>> = {
  attestor: [...CORE, "Liveness"],
  deliverer: [...CORE, "Liveness"],
  watchtower: ["StateChannels"],
  certifier: FOLLOWED,
  challenger: FOLLOWED,
  sequencer: [...FOLLOWED, "COSStaking"],
};

/**
 * Returns the contracts on a chain that a process uses in its roles.
 * @param more The names of further contracts, for a service that is built on a relayer.
 */
export function usedContracts(
  { roles, submitEvidence }: RelayerConfig,
  chain: ChainConfig,
  more: readonly string[] = [],
): readonly NamedContract[] {
  const active = (Object.keys(OF_ROLE) as (keyof typeof OF_ROLE)[]).filter((role) => roles[role]);
  const ofRoles = active.flatMap((role) => OF_ROLE[role]);
  const used = new Set([...ofRoles, ...(submitEvidence ? SLASHING : []), ...more]);
  return checkableContracts({ contracts: chain.contracts }).filter(({ name }) => used.has(name));
}
