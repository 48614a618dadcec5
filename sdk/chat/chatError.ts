const MESSAGES = {
  UNAVAILABLE: "the relay does not answer: try again",
  LIMITED: "that was a lot at once: wait a minute",
  FULL: "this player keeps no more messages of strangers: ask them to add you",
  NO_CHAT: "this account has not turned chat on: ask its holder to",
  OWN_ACCOUNT: "that is your own account: give another",
  LIST_FULL: "a list has at most 100 entries: remove one",
  BAD_TEXT: "the text is empty or too long: write at most 1,000 characters",
  BAD_TEAM: "a team has a name of at most 40 characters, and one to nine friends besides you",
  TOO_MANY_TEAMS: "you have founded ten teams: end one",
  NOT_A_MEMBER: "you are not in this team any more",
  REJECTED: "the relay refuses this: check this device's clock, and turn chat on again",
} as const;

/** An error of friends and chat. Its cause is the relay's reason, if there is one. */
export class ChatError extends Error {
  constructor(
    readonly code: keyof typeof MESSAGES,
    options?: ErrorOptions,
  ) {
    super(MESSAGES[code], options);
  }
}
