import type { ConfigRule } from "../config/configConflicts";
import type { ConfigDocument } from "../config/configDocument";

/** True if a role looks for evidence, and a role sends from an account that can pay for the proofs too. */
function hasReportingRoles({ roles, rollup }: ConfigDocument): boolean {
  if (roles.deliverer || roles.certifier || roles.challenger) return true;
  // An account that posts blobs must send nothing else.
  const postsCalldata = roles.sequencer && (rollup?.sequencer?.mode ?? "calldata") === "calldata";
  return roles.attestor && (roles.watchtower || postsCalldata);
}

/**
 * Returns the default of `submitEvidence`, which is true for a validator's relayer that already sends on the home chain.
 * A relayer that does not sign cannot recognize its operator's validator, and would report it like any other.
 */
export function submitsEvidenceByDefault(document: ConfigDocument): boolean {
  const { roles, send, sender, hasRegistry } = document;
  const signs = roles.attestor || roles.certifier;
  return signs && send && sender !== undefined && hasRegistry && hasReportingRoles(document);
}

/** Reports missing settings that `submitEvidence` requires. */
export const validateEvidence: ConfigRule = (document, addIssue) => {
  const { submitEvidence, send, sender, hasRegistry } = document;
  if (submitEvidence !== true) return;
  const missing = (key: string, remedy: string): void => addIssue([key], `submitEvidence is enabled. ${remedy}`);
  if (!send) missing("send", "Set send to true so that the relayer can submit slashing proofs.");
  if (sender === undefined) missing("sender", "Configure the key that pays for slashing proofs.");
  if (!hasRegistry) missing("chains", "Add the home chain, on which validators are slashed.");
  if (!hasReportingRoles(document)) missing("roles", "Enable the deliverer, certifier or challenger role.");
};
