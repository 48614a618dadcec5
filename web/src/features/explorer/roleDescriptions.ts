import { t } from "../../ui/language";

/** Powers of each role of `deploy/roles/roles.ts`, in words for holders. */
export const ROLE_DESCRIPTIONS: Readonly<Record<string, string>> = {
  ADMIN: t("Can give and take every other role, and change its delay."),
  LANE_ADMIN: t("Can open lanes to other chains, and set their fees and limits."),
  GUARDIAN: t(
    "Can stop a lane, a validator or new sessions of a game, and cancel what other roles have scheduled. Stopping the world’s game ends the claiming of land and the sale of works for ever.",
  ),
  PAUSER: t("Can stop all lanes. Tokens on their way then wait."),
  PARAMETERS: t("Can change fees, revenue shares and future issuance within its fixed budget."),
  RECOVERY: t(
    "Can resume a lane, and name new signers once a set has ended. With over a third of the old signers it could then forge messages.",
  ),
  CERTIFIER: t("Can allow somebody to create tokens."),
  TREASURER: t("Can spend the ecosystem’s and the airdrop’s COS, and redirect the treasury’s income."),
  CREDITOR: t("Divides a game’s revenue. Only contracts should have it."),
  GAME_CREDITOR: t("Passes on what games have earned. Only contracts should have it."),
  ROLLUP_ADMIN: t(
    "Can admit sequencers, list assets, price deposits and forced transactions within a cap, and halt moves for a time.",
  ),
  ARBITER: t(
    "Rules on complaints, and so can have a file, a parcel or a work hidden. Cannot take a pledge or an item.",
  ),
  PUBLIC: t("Everybody has this role."),
};
