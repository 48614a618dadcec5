const MESSAGES = {
  UNAVAILABLE: "the Nostr relay is not responding: try again",
  NO_SPACE: "the Nostr relay is out of disk space: ask its operator to free some",
  LIMITED: "too many requests: wait a minute",
  FULL: "this player's inbox for non-friends is full: ask them to add you",
  NO_CHAT: "this account has not enabled chat: ask its owner to enable it",
  OWN_ACCOUNT: "this is your own account: choose another",
  LIST_FULL: "the list is full (100 entries): remove one first",
  LIST_UNREADABLE: "another program saved the list in an unknown format: change it with that program",
  BAD_TEXT: "the message must have 1 to 1,000 characters",
  BAD_TEAM: "a team needs a name of up to 40 characters and 1 to 9 other members",
  TOO_MANY_TEAMS: "you have reached the limit of 10 teams: delete one first",
  NOT_A_MEMBER: "you are no longer a member of this team",
  REJECTED: "the Nostr relay rejected the request: check this device's clock and enable chat again",
} as const;

/** An error from a friends or chat operation. `cause` holds the Nostr relay's reason, if it gave one. */
export class ChatError extends Error {
  constructor(
    readonly code: keyof typeof MESSAGES,
    options?: ErrorOptions,
  ) {
    super(MESSAGES[code], options);
  }
}
