import { t } from "../../ui/language";

/** User-facing descriptions of what each role in `deploy/roles/roles.ts` can do. */
export const ROLE_DESCRIPTIONS: Readonly<Record<string, string>> = {
  ADMIN: t(
    "Can grant and revoke every other role, and change its delay. Together with over a third of the validators, it can admit new ones, and could then forge messages.",
  ),
  LANE_ADMIN: t("Can open lanes to other chains, and set their fees and limits."),
  GUARDIAN: t(
    "Can pause a lane, stop deposits to layer 2, retire a game, and cancel calls that other roles have scheduled.",
  ),
  PAUSER: t("Can pause all lanes. Tokens in transit wait until they are unpaused."),
  PARAMETERS: t("Can change fees, revenue shares and future issuance within its fixed budget."),
  RECOVERY: t(
    "Can unpause a lane, resume deposits, reinstate a game, replace a revoked guardian, invalidate old signer sets, and appoint new signers on a remote chain after its set expires. Together with over a third of the old signers, it could then forge messages.",
  ),
  CERTIFIER: t("Can allow an account to create tokens."),
  TREASURER: t(
    "Can spend the COS in the ecosystem and airdrop vaults, and redirect the treasury’s income and future issuance.",
  ),
  CREDITOR: t("Splits a game’s revenue. Only contracts should hold this role."),
  GAME_CREDITOR: t("Forwards game earnings. Only contracts should hold this role."),
  ROLLUP_ADMIN: t(
    "Can admit sequencers, list assets, limit how much can be deposited, set and collect capped fees for deposits and forced transactions, spend up to 20% of layer 2 fees in BNB on posting batches, and temporarily halt moves.",
  ),
  ARBITER: t("Rules on complaints, and can have a file, parcel or creation hidden. Cannot take stakes or items."),
  PUBLIC: t("Everyone has this role."),
};
