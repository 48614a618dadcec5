import { NEEDS_ROLLUP, requires, type ConfigRule } from "../config/configConflicts";

const requiresForCertifier = requires("certifier", {
  rollup: NEEDS_ROLLUP,
  signer: "Configure the validator's signing key.",
});

const requiresForChallenger = requires("challenger", {
  rollup: NEEDS_ROLLUP,
  send: "Set send to true so that it can submit fraud proofs.",
  sender: "Configure the key that pays for fraud proofs.",
});

/** Reports missing settings that the certifier and challenger roles require. */
export const validateRollup: ConfigRule = (document, addIssue) => {
  requiresForCertifier(document, addIssue);
  requiresForChallenger(document, addIssue);
};
