import { requires, type ConfigRule } from "../config/configConflicts";

const requiresSigner = requires("attestor", { signer: "give its signing key" });

/** Reports what the roles attestor and deliverer lack. */
export const refuseCassini: ConfigRule = (document, refuse) => {
  const { lanes, rollup, roles, send, sender } = document;
  if (lanes.length === 0 && (rollup === undefined || roles.attestor || roles.deliverer)) {
    refuse(["lanes"], "give at least one pair of chains; only a process that follows nothing but a rollup needs none");
  }
  requiresSigner(document, refuse);
  if (roles.deliverer && send && sender === undefined) {
    refuse(["sender"], "roles.deliverer and send are on: give the key that pays for transactions");
  }
};
