import type { Deployment } from "../deployment";
import { finding, type Finding } from "../finding";

/** Compares `Names` with the parameters and the record. `SavingsModule` has nothing but its code. */
export async function verifyNames({ names, parameters, deploymentFile }: Deployment): Promise<readonly Finding[]> {
  if (names === undefined || parameters.people === undefined) return [];
  const { COSToken, EcosystemVault } = deploymentFile.contracts;
  const prices = await Promise.all(["abc", "abcd", "abcde"].map((label) => names.priceOf(label)));
  return [
    finding("Names COS", COSToken?.address, await names.COS()),
    finding("Names VAULT", EcosystemVault?.address, await names.VAULT()),
    finding("Names prices", `${parameters.people.namePrices}`, `${prices}`),
  ];
}

/** Compares `Polls` with the parameters. */
export async function verifyPolls({ polls, parameters }: Deployment): Promise<readonly Finding[]> {
  if (polls === undefined || parameters.people === undefined) return [];
  const seconds = [await polls.REGISTRATION_SECONDS(), await polls.VOTING_SECONDS()];
  return [finding("Polls times", `${parameters.people.pollSeconds}`, `${seconds}`)];
}
