type ErrorTable<Code extends string> = Readonly<Record<Code, readonly [means: string, remedy: string]>>;

/** Infers the codes but not the texts, which would otherwise be published a second time in the declarations. */
const errorTable = <Code extends string>(table: ErrorTable<Code>): ErrorTable<Code> => table;

/**
 * Maps every SDK error code to a pair of texts: what the error means, and what to do about it. State channel peers also
 * send these codes to each other when they reject a message.
 */
export const SDK_ERRORS = /* @__PURE__ */ errorTable({
  // Rules
  RULES_MISSING: [
    "no contract is deployed at the rules address",
    "check the address, and that the RPC URL is for the right chain",
  ],
  RULES_IMPURE: ["the rules contract contains a forbidden opcode", "do not play this game"],
  ILLEGAL_MOVE: ["the game's rules do not allow this move", "choose another move"],
  SECRET_MISSING: [
    "this device does not have the secret needed to reveal the move",
    "reveal the move on the device that made the commitment",
  ],
  BAD_SETUP: ["the game's rules do not allow this setup or number of players", "use a setup that the game supports"],

  // Names
  INVALID_NAME: ["the value is not a valid address or name", "use an address, or a name such as ada or ada@dice"],
  UNKNOWN_NAME: ["the name is not registered", "check the spelling"],
  NO_NAMES: ["the provider is not configured to resolve names", "create the provider with `namesNetwork`"],

  // Receivers
  NOT_A_RECEIVER: ["the receiver would lose what it is sent, so nothing was signed", "choose another receiver"],

  // Turns and rounds
  NOT_YOUR_TURN: ["it is another player's turn", "wait for their move"],
  NO_ROUND: ["no round is in progress in this channel", "agree on a round first"],
  ROUND_RUNS: ["a round is already in progress", "finish and settle it first"],
  ROUND_OVER: ["the round is over, or its state has no valid outcome", "settle the round"],
  NOT_OVER: ["the game is not over yet", "keep playing, or open a dispute if your opponent stops moving"],
  STAKE_TOO_HIGH: [
    "a player's balance is below the stake",
    "agree on a lower stake, or open a new channel with larger deposits",
  ],
  TERMS_DECLINED: ["a player declined the round", "propose different terms, or close the channel"],
  TERMS_CHANGED: ["the terms differ from those shown to the player", "show the current terms and ask again"],

  // Messages from channel peers
  GARBAGE: ["the message is malformed", "use the same SDK version on both sides"],
  UNKNOWN_CHANNEL: ["the peer does not know this channel", "wait for the peer to open its side of the channel"],
  OLD_VERSION: [
    "the state is not newer than the latest fully signed state",
    "continue from the newer state that the peer sent back",
  ],
  CONFLICT: ["a different state with this version is already signed", "never use one key in two clients at once"],
  NOT_THE_PROPOSER: [
    "this participant is not allowed to propose this step",
    "let the player whose turn it is, or the first participant, propose it",
  ],
  NOT_MY_MOVE: ["the request is for another player's move", "request only your own moves"],
  NOT_ACCEPTED: ["a round cannot be started by a request", "send an invitation instead"],
  WRONG_STAKE: ["the state's stake differs from the agreed stake", "open a dispute if this happens again"],
  WRONG_BALANCES: ["the state's balances do not match the rules' result", "open a dispute if this happens again"],
  WRONG_GAME_STATE: ["the game state does not match the rules' result", "open a dispute if this happens again"],
  BAD_SIGNATURE: ["the signature is not from the expected participant", "check the key, channel ID and chain ID"],

  // Closing a channel
  CLOSING: [
    "this participant has agreed to close the channel and will not sign new states",
    "wait for the channel to close on chain",
  ],
  STOPPED: [
    "the channel is disputed or closed on chain, so no more states can be signed",
    "continue the game on chain, or conclude the dispute",
  ],
  NOT_CLOSABLE: ["a channel can be closed by agreement only between rounds", "settle the round first"],
  NOT_CLOSED: [
    "not all RPC endpoints report the channel as closed, so it must still be watched for disputes",
    "keep the client running, and open a dispute if a peer does not sign the closing state",
  ],

  // Timeouts, storage and keys
  PEER_TIMEOUT: [
    "a peer did not respond in time, so the call was canceled unless `context.isSigned` is true",
    "a signed update can still take effect, so read the state before you retry, or open a dispute",
  ],
  SUPERSEDED: ["another update took precedence over this one", "read the new state and try again"],
  STORE_LOCKED: [
    "the store is locked by another process",
    "stop that process first, because two processes with one key could sign conflicting states",
  ],
  STORE_CORRUPT: [
    "the stored channel state is corrupt",
    "restore it from a backup, and the peers will send any newer state",
  ],
  DATA_TOO_NEW: ["a newer version wrote the stored data", "update the SDK"],
  BAD_WORDS: ["the recovery phrase is invalid", "check all 12 words and their order"],
  NOT_A_PARTICIPANT: [
    "the key does not belong to a participant of the channel",
    "use the key that the channel was opened with",
  ],

  // The chain and services
  CONTRACT_MISSING: ["no contract is deployed at the address", "check that the signer is on the right chain"],
  CHAIN_REVERTED: ["the contract reverted", "see `error`, `means` and `remedy` in the context"],
  CHAIN_FAILED: ["the RPC request failed or returned an invalid response", "try again, or use another RPC URL"],
  CHAIN_UNFUNDED: [
    "the sender has insufficient funds for the transaction's value and gas",
    "fund the sender with this chain's native token",
  ],
  DEPLOYMENT_MALFORMED: ["the deployment file is malformed", "use the contents of `deploy/deployments/<network>.json`"],
  NOT_DEPLOYED: [
    "the deployment has no contract with this name",
    "check the name, and that the deployment file is for this chain",
  ],
  STATE_UNKNOWN: [
    "the disputed state was not found in the store, or in the RPC endpoint's logs or receipts",
    "use an RPC endpoint that keeps older logs or receipts",
  ],
  WATCHTOWER_UNAVAILABLE: ["the watchtower is not responding", "try again, or use another watchtower"],
  WATCHTOWER_REJECTED: [
    "the watchtower rejected the state",
    "see `code` and `message` in the context, or use another watchtower",
  ],

  // The bridge and the marketplace
  SIGNERS_EXPIRED: [
    "the target chain accepts no messages, because its signer set has expired",
    "try again after the signer set has been renewed",
  ],
  RECEIVER_NOT_DEPLOYED: [
    "the receiver is a contract that does not exist on the target chain",
    "choose an account that the receiver controls on the target chain",
  ],
  DELIVERY_WOULD_FAIL: [
    "the target chain would reject the transfer",
    "see `error`, `means` and `remedy` in the context",
  ],
  NO_TRANSFER: [
    "the transaction did not send a transfer through this bridge",
    "check the receipt and the bridge's address",
  ],
  INVALID_ORDER: ["the order cannot be filled", "see `field` and `message` in the context"],

  // Layer 2
  ROLLUP_MISMATCH: [
    "the sequencer serves a different rollup or chain",
    "check that the sequencer URL and the deployment file are for the same rollup",
  ],
  DEPOSIT_WOULD_FAIL: [
    "the vault would reject the deposit, so nothing was sent",
    "see `error`, `means`, `remedy` and `room` in the context",
  ],
  SEQUENCER_UNAVAILABLE: [
    "the sequencer is not responding",
    "retry on the same L2Account, or force the transaction on layer 1 with `context.nonce`",
  ],
  SEQUENCER_REJECTED: ["the sequencer rejected the request", "see `error` and `message` in the context"],
  SEQUENCER_FAILED: ["the sequencer returned an invalid response", "use the SDK version that matches the sequencer"],
  L2_REJECTED: ["the sequencer rejected the transaction", "see `error` and `message` in the context"],
  UNKNOWN_L2_LEAF: [
    "the transaction refers to a state leaf that is missing or of the wrong kind",
    "look up the leaf again",
  ],
  UNKNOWN_L2_ACCOUNT: ["the account does not exist on layer 2", "make a deposit to create it"],
  UNEXPECTED_SETUP: [
    "the session does not have the expected setup",
    "pass a `setup` that you trust, and join real-time tables only with `findMatch`",
  ],
  AMOUNT_NOT_PAYABLE: [
    "the amount has too many significant digits for a transfer (35 bits times a power of ten)",
    "round the amount with `payable()`, or use a withdrawal, which accepts any amount",
  ],
  CONTEXT_MISSING: [
    "the forced transaction lacks the context that identifies its state leaves",
    "pass the full context, such as `sessionContext(session)`",
  ],
  NOT_A_SIGNER: [
    "the signer is neither the account's owner nor one of its session keys",
    "have the owner grant the key, or sign as the owner",
  ],
  NO_FREE_SLOT: ["the account already has the maximum of four session keys", "pass the `slot` of the key to replace"],
  TRANSACTION_LOST: [
    "the batch was rolled back, and the transaction is no longer valid",
    "sign it again with the same L2Account",
  ],
  NONCE_MOVED: [
    "an earlier transaction was rejected or timed out, but its nonce is used, so it may have executed",
    "check the account's balance and tables before you retry",
  ],
  NONCE_WENT_BACK: [
    "the account already signed transactions with later nonces, which can still be executed",
    "check whether any of them would do harm, then continue with a new L2Account",
  ],
});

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
    // Include the details in the message, because logs often omit the context.
    const details = [options.context?.error, options.context?.message].filter((each) => typeof each === "string");
    super(`${code}: ${means}${details.length === 0 ? "" : ` (${details.join(": ")})`}`, { cause: options.cause });
    this.name = "SdkError";
    this.code = code;
    this.remedy = remedy;
    this.context = options.context ?? {};
  }
}
