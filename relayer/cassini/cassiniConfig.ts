import { requires, type ConfigRule } from "../config/configConflicts";

const requiresSigner = requires("attestor", { signer: "Configure the validator's signing key." });

/** Reports missing settings that the attestor and deliverer roles require. */
export const validateCassini: ConfigRule = (document, addIssue) => {
  const { lanes, hasRegistry, roles, send, sender } = document;
  if ((roles.attestor || roles.deliverer) && lanes.length === 0 && !hasRegistry) {
    addIssue(
      ["lanes"],
      "The attestor and deliverer roles need a lane or a validator registry. Add the home chain to chains, or " +
        "add a pair of chains to lanes.",
    );
  }
  requiresSigner(document, addIssue);
  if (roles.deliverer && send && sender === undefined) {
    addIssue(["sender"], "roles.deliverer and send are enabled. Configure the key that pays for transactions.");
  }
};
