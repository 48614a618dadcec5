/** Thrown when it is unknown whether a transaction was or will be sent. The message says why there was no response. */
export class NoWalletResponseError extends Error {}
