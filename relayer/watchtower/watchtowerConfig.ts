import { requires, type ConfigRule } from "../config/configConflicts";

// Players rely on an accepted state being answered for: a watchtower that cannot send must not accept any.
const requiresSender = requires("watchtower", {
  send: "set send to true, since it answers by transactions",
  sender: "give the key that pays for answers",
});

/** Reports what the role watchtower lacks, or a process that accepts states for another one's watchtower. */
export const validateWatchtower: ConfigRule = (document, addIssue) => {
  const { api, chains, roles } = document;
  const hasChannels = chains.some(({ contracts }) => contracts.StateChannels !== undefined);
  requiresSender(document, addIssue);
  if (roles.watchtower && !hasChannels) {
    addIssue(["chains"], "roles.watchtower is on: add a chain whose record has StateChannels");
  }
  if (!api.channels) return;
  if (Object.values(roles).some(Boolean)) {
    addIssue(["api", "channels"], "only for a process without roles: roles.watchtower accepts states anyway");
  }
  if (!hasChannels) {
    addIssue(["chains"], "api.channels is on: add a chain whose record has StateChannels");
  }
};
