import { throwInvalid } from "../deploymentError";
import type { EnvironmentReader } from "../parameters/environment";
import { DAY, HOUR } from "../parameters/time";
import { COS } from "../parameters/token";

/** Names, savings and secret polls, on the home chain. */
export interface PeopleParameters {
  /** Wei of COS for a name of three characters, of four, and of more. They never change. */
  readonly namePrices: readonly bigint[];
  /** Longest times of a poll's registration, and of its voting after that. They never change. */
  readonly pollSeconds: readonly bigint[];
}

/** The white papers name no price and no time. */
export const PEOPLE: PeopleParameters = {
  namePrices: [5_000n * COS, 1_000n * COS, 50n * COS],
  pollSeconds: [DAY, 6n * DAY],
};

export const readPeople = (read: EnvironmentReader): PeopleParameters => ({
  namePrices: readNamePrices(read),
  pollSeconds: readPollSeconds(read),
});

/** Reads `NAME_PRICES=three:four:more`, in whole COS. */
function readNamePrices(read: EnvironmentReader): readonly bigint[] {
  const given = read.integers("NAME_PRICES", "three", "four", "more");
  const prices = given === undefined ? PEOPLE.namePrices : Object.values(given).map((whole) => whole * COS);
  return prices.includes(0n) ? throwInvalid("NAME_PRICES", "each price must be at least 1 COS.") : prices;
}

/** Reads `POLL_SECONDS=registration:voting`. */
function readPollSeconds(read: EnvironmentReader): readonly bigint[] {
  const seconds = Object.values(read.integers("POLL_SECONDS", "registration", "voting") ?? PEOPLE.pollSeconds);
  if (seconds.some((each) => each < HOUR || each > 30n * DAY))
    throwInvalid("POLL_SECONDS", "each period must be from 3600 seconds (1 hour) to 2592000 seconds (30 days).");
  return seconds;
}
