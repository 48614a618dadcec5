import { parseEther } from "ethers";
import { DeploymentError } from "../deploymentError";
import { parseInteger, type EnvironmentReader } from "./environment";

/** Names and savings, on the home chain. */
export interface PeopleParameters {
  /** Wei of COS for a name of three characters, of four, and of more. They never change. */
  readonly namePrices: readonly bigint[];
}

const COS = parseEther("1");

/** The white papers name no price. */
export const PEOPLE: PeopleParameters = { namePrices: [5_000n * COS, 1_000n * COS, 50n * COS] };

/** Reads `NAME_PRICES=three:four:more`, in whole COS. */
export function readPeople(read: EnvironmentReader): PeopleParameters {
  const key = "NAME_PRICES";
  const value = read.optional(key);
  if (value === undefined) return PEOPLE;
  const namePrices = value.split(":").map((part) => parseInteger(key, part.trim()) * COS);
  if (namePrices.length !== 3 || namePrices.includes(0n))
    throw new DeploymentError(`"${value}" is not of the form three:four:more, each in whole COS above 0`, { key });
  return { namePrices };
}
