import { expect } from "chai";
import type { BaseContract } from "ethers";

/** Requires that a static call pays if exactly 64/63 of `gas` and a reserve of 50,000 are left, and reverts with less. */
export async function expectPaymentGas(
  contract: BaseContract,
  gas: bigint,
  call: (options: { gasLimit: bigint }) => Promise<void>,
): Promise<void> {
  const required = (gas * 64n) / 63n + 50_000n;
  const rejection = await call({ gasLimit: required }).catch((error: { data: string }) => error.data);
  const spent = required - (contract.interface.decodeErrorResult("NotEnoughGasToPay", rejection ?? "0x")[0] as bigint);
  await expect(call({ gasLimit: spent + required - 1n }))
    .to.be.revertedWithCustomError(contract, "NotEnoughGasToPay")
    .withArgs(required - 1n, required);
  await call({ gasLimit: spent + required });
}
