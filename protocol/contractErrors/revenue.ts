import type { ErrorCatalogue } from "./explanation";

/** Errors of paying in and splitting revenue, and of funding rewards. */
export const REVENUE_ERRORS: ErrorCatalogue = {
  RevenueNotWhole: [
    "the shares of the developer, the stakers and the treasury do not add up to 100%",
    "change them so that they do",
  ],
  SharesNotWhole: [
    "the shares of the developer, the stakers and the treasury do not add up to 100%",
    "change them so that they do",
  ],
  NodeShareOutOfRange: ["the share of node stakes cannot exceed 100%", "set a lower share"],
  TokenNotAllowed: [
    "this token is not accepted as revenue",
    "use BNB, COS or another token that the revenue splitter allows",
  ],
  DeveloperMissing: ["the developer's share has no receiver", "specify a receiver"],
  WrongValue: ["the BNB sent does not match the amount", "send exactly the amount, or no BNB for a token payment"],
  RevenueValueMismatch: [
    "the BNB sent does not match the amount",
    "send exactly the amount, or no BNB for a token payment",
  ],
  NothingReceived: ["the contract received no tokens", "use an amount above 0"],
  ZeroFunding: ["the contract received no tokens", "use an amount above 0"],
  OutstandingTooLarge: ["the unpaid revenue in this token would exceed the maximum", "use a smaller amount"],
  ZeroTreasury: ["the treasury is the zero address", "specify another account"],
  ZeroCommunity: ["the community's account is the zero address", "specify another account"],
  NotEcosystem: ["only the ecosystem vault can fund these rewards", "fund them through the vault"],
  NotVault: ["only the ecosystem vault can fund these rewards", "fund them through the vault"],
  EmissionEndFalls: ["the rewards would end earlier than they do now", "choose a later end"],
  EmissionEndPassed: ["the end of the rewards is not in the future", "choose a later end"],
  EmissionEndTooEarly: ["the rewards would end too early", "choose a later end"],
  RateTooLow: ["the reward rate would be too low", "add more funds, or choose an earlier end"],
  RewardRateFell: ["the reward rate would be too low", "add more funds, or choose an earlier end"],
  FundingAboveLimit: ["the pool's total funding would exceed the maximum", "use a smaller amount"],
  NothingToSweep: ["there are no leftover funds to collect", "no action is needed"],
  RewardEpochRunning: ["the reward period has not ended yet", "wait until it ends"],
  RewardEpochSettled: ["the reward period has already been settled", "no action is needed"],
  WeekNotReached: ["the staking pool has not been updated to this week yet", "update the pool, then try again"],
};
