import { NEEDS_ROLLUP, requires, type ConfigRule } from "../config/configConflicts";

const requiresForCertifier = requires("certifier", { rollup: NEEDS_ROLLUP, signer: "give its signing key" });

const requiresForChallenger = requires("challenger", {
  rollup: NEEDS_ROLLUP,
  send: "set send to true, since it proves by transactions",
  sender: "give the key that pays for proofs",
});

/** Reports what the roles certifier and challenger lack. */
export const validateRollup: ConfigRule = (document, addIssue) => {
  requiresForCertifier(document, addIssue);
  requiresForChallenger(document, addIssue);
};
