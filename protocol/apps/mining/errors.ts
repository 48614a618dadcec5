import type { ErrorCatalogue } from "../../contractErrors/explanation";

/** Errors of `ConsumptionMining`. */
export const MINING_ERRORS: ErrorCatalogue = {
  MiningCommissionOutOfRange: ["the commission is zero or too high", "use 1 to 1,000 basis points"],
  NotTokenOwner: [
    "only the token's owner can create its campaign",
    "send from the account that owner() returns, which for a QSC token is its admin",
  ],
  CampaignExists: [
    "the token already has a campaign, and its terms cannot be changed",
    "use the existing campaign",
    "view it with mining:show",
  ],
  IncompleteCampaign: ["the operator, the daily issuance or the ceiling is zero", "set all three"],
  UnknownCampaign: [
    "the token has no campaign",
    "check its address, or ask its owner to create one",
    "use mining:create",
  ],
  NotCampaignOperator: ["only the campaign's operator can fund it", "send from that account"],
  NothingToMine: [
    "the campaign has no reward tokens available",
    "pay again without a reward token, which costs no commission",
  ],
  InvalidPayee: ["a payment to this payee would be stuck in the contract", "specify the shop's account"],
  NothingToTransfer: [
    "the amount is zero",
    "use an amount above 0 (points and commission only count from the next day)",
  ],
  UnlockExceedsLocked: [
    "the amount exceeds what the account has locked",
    "unlock less",
    "mining:show prints the locked amount",
  ],
  TokenTookFee: [
    "the token charges a transfer fee, so nothing was transferred",
    "ask its issuer to exempt this contract",
    "use --accept-fee to withdraw the tokens minus the fee",
  ],
};
