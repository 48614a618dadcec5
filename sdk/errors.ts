/**
 * Maps every SDK error code to a pair of texts: what the error means, and what to do about it. State channel peers also
 * send these codes to each other when they reject a message.
 */
export const SDK_ERRORS = {
  // Rules
  RULES_MISSING: [
    "there is no code at the rules' address",
    "check the address, and that the endpoint is of this chain",
  ],
  RULES_IMPURE: ["the rules contain an opcode that rules may not have", "do not play this game"],
  ILLEGAL_MOVE: ["the rules refuse the move", "choose another move"],
  SECRET_MISSING: [
    "this device does not have the secret that the move reveals",
    "make the move on the device that the player committed on",
  ],
  BAD_SETUP: ["the rules refuse this setup or number of players", "use a setup that the game knows"],

  // Names
  INVALID_NAME: ["this is neither an address nor a name", "give one such as ada or ada@dice"],
  UNKNOWN_NAME: ["nobody has this name", "check its spelling"],
  NO_NAMES: ["the provider knows no names", "create it with `namesNetwork`"],

  // Turns and rounds
  NOT_YOUR_TURN: ["it is another player's turn", "wait for its move"],
  NO_ROUND: ["no round runs in this channel", "agree on a round first"],
  ROUND_RUNS: ["a round runs", "finish and settle it first"],
  ROUND_OVER: ["the round is over, or its state cannot be decided", "settle it"],
  NOT_OVER: ["the rules say that the game is not over", "play on, or dispute once the other does not move"],
  STAKE_TOO_HIGH: ["a player's balance is below the stake", "agree on a lower stake, or close and open with more"],
  TERMS_DECLINED: ["a player does not want this round", "propose other terms, or close the channel"],
  TERMS_CHANGED: ["the terms differ from those shown to the player", "show the current terms, and ask again"],

  // Messages of peers
  GARBAGE: ["the message is not one of this protocol", "use the same version of the SDK on both sides"],
  UNKNOWN_CHANNEL: ["the peer does not hold this channel", "the peer has to open its side of the channel first"],
  OLD_VERSION: ["the state is not newer than the one that all have signed", "take the newest state that was sent back"],
  CONFLICT: ["another state of this version is signed already", "never run one key in two places"],
  NOT_THE_PROPOSER: [
    "this participant may not propose this step",
    "let the player whose turn it is, or the first, propose",
  ],
  NOT_MY_MOVE: ["the request is for the move of another player", "request only your own moves"],
  NOT_ACCEPTED: ["a round cannot be requested", "invite to the round"],
  WRONG_STAKE: ["the state has another stake than agreed", "dispute if it is repeated"],
  WRONG_BALANCES: ["the state has other balances than the rules give", "dispute if it is repeated"],
  WRONG_GAME_STATE: ["the state has another game state than the rules give", "dispute if it is repeated"],
  BAD_SIGNATURE: ["the signature is not the participant's", "check the key, the channel's id and the chain"],

  // A channel's end
  CLOSING: [
    "this participant has signed to close and signs no more states",
    "wait until the chain has closed the channel",
  ],
  STOPPED: ["the channel is in dispute or over on chain, and nothing more is signed", "play on chain, or conclude"],
  NOT_CLOSABLE: ["a channel can be closed by agreement only between rounds", "settle the round first"],
  NOT_CLOSED: [
    "not every endpoint says that the chain has closed the channel, so it still needs its guard",
    "keep the client running; open a dispute if a peer does not sign to close",
  ],

  // Waiting, keeping, asking
  PEER_TIMEOUT: [
    "a peer did not answer in time, and the call is called off, unless `isSigned` in the context",
    "call again later; what is signed may still come to be, so read the state first, or open a dispute",
  ],
  SUPERSEDED: ["another step came before this one", "read the new state and try again"],
  STORE_LOCKED: [
    "another process holds this store",
    "end it first: two processes with one key could sign against each other",
  ],
  STORE_CORRUPT: ["a stored record cannot be read", "restore it; the peers will send what is missing"],
  BAD_WORDS: ["these are not twelve recovery words in their order", "compare each word with the sheet that you wrote"],
  NOT_A_PARTICIPANT: [
    "the key does not belong to a participant of the channel",
    "use the key that the channel was opened with",
  ],

  // The chain and services
  CHAIN_REVERTED: ["the contract reverted", "see `error`, `means` and `remedy` in the context"],
  CHAIN_FAILED: ["the endpoint did not answer, or its answer is unusable", "try again or use another endpoint"],
  CHAIN_UNFUNDED: ["the sender has too few coins for this transaction and its gas", "send it coins on this chain"],
  DEPLOYMENT_MALFORMED: ["this is not the record of a deployment", "read `deploy/deployments/<network>.json`"],
  NOT_DEPLOYED: ["the deployment has no contract of this name", "check the name, and that the record is of this chain"],
  STATE_UNKNOWN: [
    "the disputed state is neither stored nor in the endpoint's logs or receipts",
    "use an endpoint that still has them",
  ],
  WATCHTOWER_UNAVAILABLE: ["the watchtower does not answer", "try again, or use another watchtower"],
  WATCHTOWER_REJECTED: [
    "the watchtower did not take the state",
    "see `code` and `message` in the context; or use another watchtower",
  ],

  // Layer 2
  ROLLUP_MISMATCH: [
    "the sequencer serves another rollup or chain",
    "use the URL of this rollup's sequencer, and the record of this deployment",
  ],
  SEQUENCER_UNAVAILABLE: [
    "the sequencer does not answer",
    "repeat the call on the same L2Account, or force the transaction on layer 1 with the nonce in the context",
  ],
  SEQUENCER_REJECTED: ["the sequencer did not take the request", "see `error` and `message` in the context"],
  SEQUENCER_FAILED: ["the sequencer's answer is not one of this protocol", "use the same version of the SDK"],
  L2_REJECTED: ["the sequencer refused the transaction", "see `error` and `message` in the context"],
  UNKNOWN_L2_LEAF: ["a leaf that the transaction names does not exist, or is of another kind", "look it up again"],
  UNKNOWN_L2_ACCOUNT: ["there is no such account on layer 2", "deposit to it first"],
  AMOUNT_NOT_PAYABLE: [
    "a transfer carries 35 bits of digits and a power of ten: this amount has more digits",
    "use the nearest amount (`payable`); a withdrawal carries any",
  ],
  CONTEXT_MISSING: [
    "a forced transaction does not say what its leaves must be",
    "pass their whole context, such as `sessionContext(session)`",
  ],
  NOT_A_SIGNER: [
    "the signer is neither the account's owner nor one of its session keys",
    "let the owner grant the key, or sign as the owner",
  ],
  NO_FREE_SLOT: ["the account has four session keys", "name the `slot` of the one to replace"],
  TRANSACTION_LOST: [
    "the batch was rolled back, and the transaction is no longer valid",
    "sign it again with the same L2Account",
  ],
  NONCE_MOVED: [
    "an earlier transaction was refused or not answered, but its nonce is used: it may have been executed",
    "check the account's balance and tables before you call again",
  ],
  NONCE_WENT_BACK: [
    "the account already signed for later nonces, and those transactions can still be executed",
    "check which of them would do harm; then continue with a new L2Account",
  ],
} as const satisfies Readonly<Record<string, readonly [means: string, remedy: string]>>;

/** The code of an `SdkError`. `SDK_ERRORS` lists all codes with their meanings. */
export type SdkErrorCode = keyof typeof SDK_ERRORS;

/** Returns true if a string is one of the codes in `SDK_ERRORS`. */
export function isSdkErrorCode(code: string): code is SdkErrorCode {
  return Object.hasOwn(SDK_ERRORS, code);
}

/**
 * An error thrown by the SDK. Use `code` to tell errors apart. The message consists of the code and its meaning,
 * followed by `context.error` and `context.message` if they are strings.
 *
 * Failed requests to a site's HTTP API throw `ServerError` instead.
 *
 * @example
 * ```ts
 * try {
 *   await sessions.play(wallet, sessionId, "0x04");
 * } catch (error) {
 *   if (!(error instanceof SdkError)) throw error;
 *   console.error(error.code, error.remedy, error.context);
 * }
 * ```
 */
export class SdkError extends Error {
  /** Identifies the kind of failure. */
  readonly code: SdkErrorCode;
  /** A short suggestion for what to do about the error. */
  readonly remedy: string;
  /**
   * Details of the failure, which depend on the code. For example, `CHAIN_REVERTED` has the name of the contract's
   * error in `error` and its arguments in `args`. The object is empty if there are no details.
   */
  readonly context: Readonly<Record<string, unknown>>;

  /**
   * Creates an error with the meaning and remedy that `SDK_ERRORS` lists for `code`.
   *
   * @param options The details to expose as `context`, and the underlying error as `cause`.
   */
  constructor(
    code: SdkErrorCode,
    options: { readonly context?: Readonly<Record<string, unknown>>; readonly cause?: unknown } = {},
  ) {
    const [means, remedy] = SDK_ERRORS[code];
    // A log often has the message alone.
    const details = [options.context?.error, options.context?.message].filter((each) => typeof each === "string");
    super(`${code}: ${means}${details.length === 0 ? "" : ` (${details.join(": ")})`}`, { cause: options.cause });
    this.name = "SdkError";
    this.code = code;
    this.remedy = remedy;
    this.context = options.context ?? {};
  }
}
