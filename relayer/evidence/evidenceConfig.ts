import type { ConfigRule } from "../config/configConflicts";

/** Reports missing settings that `submitEvidence` requires. */
export const validateEvidence: ConfigRule = ({ submitEvidence, send, sender, hasRegistry, roles }, addIssue) => {
  if (!submitEvidence) return;
  const missing = (key: string, remedy: string): void => addIssue([key], `submitEvidence is enabled. ${remedy}`);
  if (!send) missing("send", "Set send to true so that the relayer can submit slashing proofs.");
  if (sender === undefined) missing("sender", "Configure the key that pays for slashing proofs.");
  if (!hasRegistry) missing("chains", "Add the home chain, on which validators are slashed.");
  if (!roles.deliverer && !roles.certifier && !roles.challenger) {
    missing("roles", "Enable the deliverer, certifier or challenger role.");
  }
};
