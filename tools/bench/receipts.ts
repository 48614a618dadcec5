import type { ContractTransactionResponse } from "ethers";

/** Gas by key: a number, or a curve by size. */
export type GasReport = Readonly<Record<string, number | Readonly<Record<string, number>>>>;

/** Gas of a transaction, from its receipt. */
export async function gasOf(sent: Promise<ContractTransactionResponse>): Promise<number> {
  const receipt = await (await sent).wait();
  if (receipt?.status !== 1) throw new Error("the transaction did not succeed");
  return Number(receipt.gasUsed);
}

/** Numbers of other positions at which a claim is measured: its gas must not depend on them. */
export const CURVE = [10, 1_000, 10_000] as const;
