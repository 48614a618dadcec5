import type { Deployment } from "../deployment";
import { finding, type Finding } from "../finding";

/** Compares `Polls` with the parameters. */
export async function verifyPolls({ polls, parameters }: Deployment): Promise<readonly Finding[]> {
  if (polls === undefined || parameters.people === undefined) return [];
  const seconds = [await polls.REGISTRATION_SECONDS(), await polls.VOTING_SECONDS()];
  return [finding("Polls times", `${parameters.people.pollSeconds}`, `${seconds}`)];
}
