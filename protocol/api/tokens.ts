// Names and formats of the tokens by which a site tells its clients apart. A token grants no access to funds or data.
// It only selects the rate limits that a request counts against. See docs/concepts/abuse-protection.md.

/** Prefix of a client token's subject. A client buys such a token with a proof of work. */
export const CLIENT_SUBJECT = "client:";
/** Prefix of a seat token's subject. The sequencer issues such a token to a player who is seated at a table. */
export const SEAT_SUBJECT = "seat:";

/** The cookie in which a browser keeps its client token. */
export const TOKEN_COOKIE = "__Host-client-token";
/** The query parameter that carries a token when a WebSocket is opened, because browsers cannot set headers there. */
export const TOKEN_PARAMETER = "token";
