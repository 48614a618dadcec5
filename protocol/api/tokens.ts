// Names and formats of the tokens by which a site tells its clients apart. A token grants no access to funds or data.
// It only selects the rate limits that a request counts against. See docs/concepts/abuse-protection.md.

/** Prefix of a client token's subject. A client buys such a token with a proof of work. */
export const CLIENT_SUBJECT = "client:";
/** Prefix of a seat token's subject. The sequencer issues such a token to a player who is seated at a table. */
export const SEAT_SUBJECT = "seat:";
/**
 * Prefix of a match token's subject. The referee issues such a token to each player of a real-time match. The subject
 * continues with the number of the referee's machine, a colon and a random ID.
 */
export const MATCH_SUBJECT = "match:";

/** The cookie in which a browser keeps its client token. */
export const TOKEN_COOKIE = "__Host-client-token";
/** The query parameter that carries a token when a WebSocket is opened, because browsers cannot set headers there. */
export const TOKEN_PARAMETER = "token";

/** The path at which a client checks its token (GET) and buys one (POST). Challenges are at `/tokens/challenge`. */
export const TOKENS_PATH = "/tokens";
/** The lifetime of a client token in seconds, counted from the time at which its challenge was issued. */
export const CLIENT_TOKEN_SECONDS = 7 * 86_400;
/** The time within which a challenge must be solved, in seconds. */
export const CHALLENGE_SECONDS = 600;

/**
 * The part of an ALTCHA challenge that a solver needs. The solution is the counter for which PBKDF2 with SHA-256 and
 * `cost` iterations derives a 32-byte key that starts with `keyPrefix`. The password is `nonce`, followed by the
 * counter as a big-endian 32-bit integer. Byte strings are hex without a prefix.
 */
export interface TokenChallenge {
  readonly parameters: {
    readonly nonce: string;
    readonly salt: string;
    readonly cost: number;
    readonly keyPrefix: string;
  };
}

/** The solution of a `TokenChallenge`. `derivedKey` is hex without a prefix. */
export interface TokenSolution {
  readonly counter: number;
  readonly derivedKey: string;
}
