import type { ErrorExplanations } from "../../../protocol/errorExplanations";

// The build gives these to the SDK's clients instead of their explanations of contract errors. The web app needs only an
// error's name from a client, because `explain` loads the explanations, with their translations, when one is needed.

const NONE: ErrorExplanations = {};

export {
  NONE as ASSET_ERRORS,
  NONE as GOVERNANCE_ERRORS,
  NONE as MESSAGE_ERRORS,
  NONE as ROLE_ERRORS,
  NONE as STAKING_ERRORS,
  NONE as TOKEN_ERRORS,
  NONE as VALIDATOR_ERRORS,
};
