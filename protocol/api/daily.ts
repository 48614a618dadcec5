// The daily challenges of single-player games. See docs/specification/services/web.md#daily-challenges.

export const DAILY_PATH = "/daily";

/** A player's best score of a day. */
export interface DailyScore {
  /** The player's address, in lower case. */
  readonly owner: string;
  readonly score: number;
  /** One more than the number of listed players with a higher score. */
  readonly rank: number;
  /** True if the run has no place, because it repeats an earlier run or its IP address has too many better ones. */
  readonly isUnlisted?: boolean;
}

/** The response to `GET /daily/:game`, and to a submission. */
export interface Leaderboard {
  /** The day that this leaderboard is for, and the current day. Both count UTC days since 1970. */
  readonly day: number;
  readonly today: number;
  /** The day's seed as 32 bytes of hex. It is absent for a past day that the site no longer has, or never had. */
  readonly seed?: string | undefined;
  /** The number of players who have a score. */
  readonly players: number;
  /** The number of those players whose run has no place. It is absent if there are none. */
  readonly unlisted?: number;
  /** The best listed scores. Of equal scores, the one that was submitted first comes first. */
  readonly top: readonly DailyScore[];
  /** The requested player's score, if they have one. */
  readonly own?: DailyScore | undefined;
  /** The number of consecutive days on which that player has played, up to this day or the day before. */
  readonly streak: number;
}

/** The body of `POST /daily/:game`. */
export interface RunSubmission {
  readonly day: number;
  /** The player's address in lower case, and the index of their layer 2 account. */
  readonly owner: string;
  readonly account: number;
  /** The input log, as returned by `encodeLog`. */
  readonly log: string;
  /** A session key's 64-byte signature of `runMessage` (EIP-191). */
  readonly signature: string;
}

/** The response to `GET /daily/:game/:day/:owner`, which is available once that day has ended. */
export interface PublishedRun extends Pick<RunSubmission, "day" | "owner" | "log" | "signature"> {
  readonly seed: string;
  readonly score: number;
  /** The address of the session key that signed the run. */
  readonly signer: string;
}

/** Returns the text that a player signs. Each site draws its own seeds, so the signature is valid at only one. */
export const runMessage = (
  gameId: number,
  { day, seed, owner, log }: Pick<PublishedRun, "day" | "seed" | "owner" | "log">,
): string =>
  ["COS GameNet run", `Game: ${gameId}`, `Day: ${day}`, `Seed: ${seed}`, `Player: ${owner}`, `Log: ${log}`].join("\n");
