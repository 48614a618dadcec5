const MESSAGES = {
  NOSTR_RELAY_UNAVAILABLE: "the Nostr relay is not responding: try again, or choose another one",
  KEY_SERVER_UNAVAILABLE: "the key server is not responding on this Nostr relay: try again later",
  RPC_UNAVAILABLE: "the key server could not check who owns the ticket: try again",
  NOT_VOUCHED: "this visit has no valid signature for the key server's chain: check your clock and sign again",
  NOT_HELD: "the account does not own the ticket: get one and try again",
  BAD_LOCK: "the file is corrupt or was locked for another key server: its creator must lock it again",
  BAD_TEXT: "the message must have 1 to 280 characters",
} as const;

/** An error from visiting the world or unlocking a token-gated file. */
export class RelayError extends Error {
  constructor(
    readonly code: keyof typeof MESSAGES,
    options?: ErrorOptions,
  ) {
    super(MESSAGES[code], options);
  }
}
