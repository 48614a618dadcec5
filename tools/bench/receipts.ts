import type { ContractTransactionResponse } from "ethers";
import { mined } from "../../sdk/chain/mined";

/** Gas measurements by name. Each is a single number, or a series of numbers keyed by input size. */
export type GasReport = Readonly<Record<string, number | Readonly<Record<string, number>>>>;

/** Gas of a transaction, from its receipt. */
export async function gasOf(sent: Promise<ContractTransactionResponse>): Promise<number> {
  const receipt = await mined(sent);
  return Number(receipt.gasUsed);
}

/** The numbers of other positions with which a claim is measured, to show that its gas does not depend on them. */
export const CURVE = [10, 1_000, 10_000] as const;
