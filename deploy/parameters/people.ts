import { parseEther } from "ethers";
import { DeploymentError } from "../deploymentError";
import { parseInteger, type EnvironmentReader } from "./environment";

/** Names, savings and secret polls, on the home chain. */
export interface PeopleParameters {
  /** Wei of COS for a name of three characters, of four, and of more. They never change. */
  readonly namePrices: readonly bigint[];
  /** Longest times of a poll's registration, and of its voting after that. They never change. */
  readonly pollSeconds: readonly bigint[];
}

const COS = parseEther("1");
const [HOUR, DAY] = [3_600n, 86_400n];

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
  const key = "NAME_PRICES";
  const value = read.optional(key);
  if (value === undefined) return PEOPLE.namePrices;
  const namePrices = value.split(":").map((part) => parseInteger(key, part.trim()) * COS);
  if (namePrices.length !== 3 || namePrices.includes(0n))
    throw new DeploymentError(`"${value}" is not of the form three:four:more, each in whole COS above 0`, { key });
  return namePrices;
}

/** Reads `POLL_SECONDS=registration:voting`. */
function readPollSeconds(read: EnvironmentReader): readonly bigint[] {
  const key = "POLL_SECONDS";
  const value = read.optional(key);
  if (value === undefined) return PEOPLE.pollSeconds;
  const seconds = value.split(":").map((part) => parseInteger(key, part.trim()));
  if (seconds.length !== 2 || seconds.some((each) => each < HOUR || each > 30n * DAY))
    throw new DeploymentError(`"${value}" is not of the form registration:voting, each an hour to 30 days`, { key });
  return seconds;
}
