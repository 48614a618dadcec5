import type { ErrorCatalogue } from "./explanation";

/** Errors of `ConsumptionMining`. */
export const MINING_ERRORS: ErrorCatalogue = {
  MiningCommissionOutOfRange: ["the commission is zero or too high", "give 1 to 1,000 basis points"],
  NotTokenOwner: [
    "only the token's owner creates its programme",
    "send from its owner(), which for a QSC is its admin",
  ],
  CampaignExists: ["the token has its programme, whose terms never change", "see mining:show"],
  IncompleteCampaign: ["the operator, the daily issue or the ceiling is zero", "give all three"],
  UnknownCampaign: ["the token has no programme", "check its address, or ask its owner to run mining:create"],
  NotCampaignOperator: ["only its operator funds a programme", "send from that account"],
  NothingToMine: ["no tokens are there to be mined", "pay without a token, which costs no commission"],
  InvalidPayee: ["the contract would keep this payment", "name the shop's account"],
  NothingToTransfer: ["the amount is zero", "give one above 0; points and commission count from the next day on"],
  UnlockExceedsLocked: ["the account has locked less", "see mining:show"],
  TokenTookFee: [
    "the token takes a fee on transfers, so nothing has moved",
    "ask its issuer to exempt this contract; --accept-fee takes tokens out less their fee",
  ],
};
