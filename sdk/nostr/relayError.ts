const MESSAGES = {
  NOSTR_RELAY_UNAVAILABLE: "the relay does not answer: try again, or choose another host",
  KEY_SERVER_UNAVAILABLE: "the key host does not answer on this relay: try again later",
  RPC_UNAVAILABLE: "the key host cannot read who holds the ticket: try again",
  NOT_VOUCHED: "no account vouches for this visit on the key host's chain: sign again, and check this device's clock",
  NOT_HELD: "the account does not hold the ticket: get one, then try again",
  BAD_LOCK: "the file is damaged, or locked for another key host: its maker must lock it again",
  BAD_TEXT: "the line is empty or too long: write at most 280 characters",
} as const;

/** An error of a visit or a lock. */
export class RelayError extends Error {
  constructor(
    readonly code: keyof typeof MESSAGES,
    options?: ErrorOptions,
  ) {
    super(MESSAGES[code], options);
  }
}
