import type { ErrorCatalogue } from "./explanation";

/** Errors of `StateChannels`. */
export const CHANNEL_ERRORS: ErrorCatalogue = {
  ParticipantCount: ["a channel must have 2 to 16 participants", "change the number of participants"],
  ParticipantMissing: [
    "a participant's account or key is missing",
    "provide an account and a key for every participant",
  ],
  DepositMissing: ["a participant's deposit is 0", "set a deposit above 0 for every participant"],
  DepositsTooLarge: ["the total deposit exceeds the maximum for a channel", "deposit less"],
  ChallengeTimeOutOfRange: ["the challenge period is out of range", "use a period from 5 minutes to 3 days"],
  LifeOutOfRange: [
    "the maximum duration of on-chain play (lifeSeconds) is out of range",
    "allow enough time for the moves, up to 365 days",
  ],
  WrongCallGas: ["the channel's callGas does not match the game's", "use the value from the game registry"],
  NotTheRules: [
    "the channel's rules contract does not match the registered one",
    "use the rules address from the game registry",
  ],
  WrongChannelPhase: ["this action is not allowed in the channel's current phase", "check the channel's status"],
  UnknownParticipant: ["no participant has this index", "indexes start at 0"],
  NotTheAccount: [
    "the caller is not the participant's account",
    "send from the account that the channel lists for this participant",
  ],
  NotTheParticipant: ["the caller is neither the participant's account nor its key", "send from one of them"],
  NotAParticipant: ["the caller is not a participant in this channel", "send from a participant's account or key"],
  DepositPaidAlready: ["this deposit has already been paid", "no action is needed"],
  NoDeposit: ["the contract does not hold this deposit", "no action is needed"],
  WrongDepositValue: [
    "the BNB sent does not match the deposit",
    "send exactly the deposit, or no BNB for a token deposit",
  ],
  WrongDepositReceived: ["the token amount received does not match the deposit", "use a token without transfer fees"],
  BalanceCount: [
    "the number of balances does not match the number of participants",
    "provide one balance per participant",
  ],
  BalancesNotDeposits: [
    "the balances do not add up to the total deposit",
    "use balances that all participants have signed",
  ],
  StakeAboveBalance: [
    "a participant's balance is less than the wager",
    "use a state that all participants have signed",
  ],
  StakeWithoutRound: [
    "the state has a wager but no round in progress",
    "use a state that all participants have signed",
  ],
  GameStateTooLong: ["the game state is too long", "use a state that all participants have signed"],
  NotTheInitialState: ["a state with version 0 must contain only the deposits", "use the initial state"],
  SignatureBytes: [
    "each participant must have exactly one 64-byte signature",
    "provide all signatures in participant order",
  ],
  NotSignedBy: ["a signature does not match its participant", "check the keys, the chain ID and the contract address"],
  StateNotNewer: ["a state at least as recent has already been submitted", "submit a newer state if you have one"],
  CloseOutdated: [
    "the disputed state is newer than the closing state",
    "continue from the disputed state, or conclude the channel",
  ],
  WindowOver: ["the challenge period for submitting newer states has ended", "continue from the disputed state"],
  WindowOpen: ["the challenge period is still open", "wait until it ends"],
  NotTheDisputedState: ["this is not the current disputed state", "fetch the current dispute and try again"],
  NothingToPlay: ["no round is in progress", "conclude the channel"],
  ChannelMoveTooLate: ["the move's deadline has passed", "expire the move instead"],
  MoveStillPossible: ["the move's deadline has not passed yet", "wait until it has passed"],
  ChannelMoveRejected: ["the game rules rejected the move because it is illegal or out of turn", "choose another move"],
  LifeOver: ["the time allowed for on-chain play has ended", "conclude the channel"],
  RoundRuns: ["the round has not finished or timed out", "continue playing"],
};
