// The seat lane is a seated player's own path to the sequencer. See docs/specification/seat-lane.md.

/** The route that issues and renews seat tokens. */
export const SEATS_PATH = "/rollup/seats";
/** The lifetime of a seat token, in seconds. It is twice the longest turn at a fast table. */
export const SEAT_TOKEN_SECONDS = 7_200;
/** How far in the future the expiry of a request for a seat token may be, in seconds. */
export const SEAT_REQUEST_SECONDS = 300;

/** A request for a seat token. */
export interface SeatRequest {
  /** The leaf index of the session. */
  readonly index: number;
  /** The session ID. */
  readonly opening: bigint;
  /** The Unix second at which the request expires. */
  readonly until: number;
}

/** Returns the text that a seat's key signs (EIP-191) to request a seat token. */
export const seatRequestText = (
  { chainId, rollup }: { readonly chainId: bigint; readonly rollup: string },
  { index, opening, until }: SeatRequest,
): string =>
  `COS GameNet seat token\nChain: ${chainId}\nRollup: ${rollup.toLowerCase()}\n` +
  `Session: ${index}/${opening}\nUntil: ${until}`;

/** The header with which the sender of a `SessionOpen` or `SessionJoin` asks for a seat token in the receipt. */
export const SEAT_PROOF_HEADER = "seat-proof";

/**
 * Returns the text that a seat's key signs (EIP-191) for `SEAT_PROOF_HEADER`. The transaction's own signature does not
 * prove who has sent it, because a forced or posted transaction is public.
 * @param hash The hash of the signed transaction, in lowercase hex.
 */
export const seatProofText = (hash: string): string => `COS GameNet seat token\nTransaction: ${hash}`;
