import { ASSET_ERRORS } from "./contractErrors/assets";
import { CHANNEL_ERRORS } from "./contractErrors/channels";
import { COVER_ERRORS } from "./apps/cover/errors";
import { DELIVERY_ERRORS } from "./contractErrors/delivery";
import { GAME_ERRORS } from "./contractErrors/games";
import { GOVERNANCE_ERRORS } from "./apps/governance/errors";
import { ISSUANCE_ERRORS } from "./contractErrors/issuance";
import { ITEM_BRIDGE_ERRORS } from "./apps/items/errors";
import { LAYER2_ERRORS } from "./contractErrors/layer2";
import { LIBRARY_ERRORS } from "./contractErrors/libraries";
import { MESSAGE_ERRORS } from "./contractErrors/messages";
import { MINING_ERRORS } from "./apps/mining/errors";
import { PEOPLE_ERRORS } from "./apps/people/errors";
import { POLL_ERRORS } from "./apps/polls/errors";
import { QUEST_ERRORS } from "./contractErrors/quests";
import { REVENUE_ERRORS } from "./contractErrors/revenue";
import { ROLE_ERRORS } from "./contractErrors/roles";
import { RULES_ERRORS } from "./contractErrors/rules";
import { STAKING_ERRORS } from "./contractErrors/staking";
import { TOKEN_ERRORS } from "./contractErrors/tokens";
import { VALIDATOR_ERRORS } from "./contractErrors/validators";
import { WORLD_ERRORS } from "./apps/world/errors";
import type { ErrorCatalogue } from "./contractErrors/explanation";

/** Explanations of all contract errors. To keep bundles small, browser code can import just the part that it needs. */
export const CONTRACT_ERRORS: ErrorCatalogue = {
  ...ASSET_ERRORS,
  ...CHANNEL_ERRORS,
  ...COVER_ERRORS,
  ...DELIVERY_ERRORS,
  ...GAME_ERRORS,
  ...GOVERNANCE_ERRORS,
  ...ISSUANCE_ERRORS,
  ...ITEM_BRIDGE_ERRORS,
  ...LAYER2_ERRORS,
  ...LIBRARY_ERRORS,
  ...MESSAGE_ERRORS,
  ...MINING_ERRORS,
  ...PEOPLE_ERRORS,
  ...POLL_ERRORS,
  ...QUEST_ERRORS,
  ...REVENUE_ERRORS,
  ...ROLE_ERRORS,
  ...RULES_ERRORS,
  ...STAKING_ERRORS,
  ...TOKEN_ERRORS,
  ...VALIDATOR_ERRORS,
  ...WORLD_ERRORS,
};
