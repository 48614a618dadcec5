import { requires, type ConfigRule } from "../config/configConflicts";

const requiresSigner = requires("attestor", { signer: "give its signing key" });

/** Reports what the roles attestor and deliverer lack. */
export const validateCassini: ConfigRule = (document, addIssue) => {
  const { lanes, hasRegistry, roles, send, sender } = document;
  if ((roles.attestor || roles.deliverer) && lanes.length === 0 && !hasRegistry) {
    addIssue(["lanes"], "attestor and deliverer have no work: add the home chain to chains, or give a pair of chains");
  }
  requiresSigner(document, addIssue);
  if (roles.deliverer && send && sender === undefined) {
    addIssue(["sender"], "roles.deliverer and send are on: give the key that pays for transactions");
  }
};
