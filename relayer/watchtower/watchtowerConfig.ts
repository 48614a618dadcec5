import { requires, type ConfigRule } from "../config/configConflicts";

// Players rely on the watchtower to respond to challenges, so it must not accept states unless it can send.
const requiresSender = requires("watchtower", {
  send: "Set send to true so that it can respond to channel challenges.",
  sender: "Configure the key that pays for responses to challenges.",
});

/**
 * Reports missing configuration for the watchtower role, or for a process that accepts channel states on behalf of a
 * watchtower in another process.
 */
export const validateWatchtower: ConfigRule = (document, addIssue) => {
  const { api, chains, roles } = document;
  const hasChannels = chains.some(({ contracts }) => contracts.StateChannels !== undefined);
  requiresSender(document, addIssue);
  if (roles.watchtower && !hasChannels) {
    addIssue(["chains"], "roles.watchtower is enabled. Add a chain whose deployment file contains StateChannels.");
  }
  if (!api.channels) return;
  if (Object.values(roles).some(Boolean)) {
    addIssue(
      ["api", "channels"],
      "This setting is only for a process without roles. Remove it: roles.watchtower already accepts channel states.",
    );
  }
  if (!hasChannels) {
    addIssue(["chains"], "api.channels is enabled. Add a chain whose deployment file contains StateChannels.");
  }
};
