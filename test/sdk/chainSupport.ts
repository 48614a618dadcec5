import { BrowserProvider, VoidSigner, ZeroAddress, type Signer, type TransactionRequest } from "ethers";
import { ethers, network } from "hardhat";

/** Returns a provider of Hardhat's chain with ethers' own errors. */
export function browserProvider(): BrowserProvider {
  return new BrowserProvider(network.provider, undefined, { cacheTimeout: -1 });
}

/** The gas that the signer of {@link gasLimitOf} estimates for every transaction. */
export const GAS_ESTIMATE = 50_000n;

/** Returns the gas limit of the transaction that `send` tries to send. The transaction does not reach the chain. */
export async function gasLimitOf(send: (signer: Signer) => Promise<unknown>): Promise<TransactionRequest["gasLimit"]> {
  let gasLimit: TransactionRequest["gasLimit"];
  const signer = new VoidSigner(ZeroAddress, ethers.provider);
  signer.estimateGas = async () => GAS_ESTIMATE;
  signer.sendTransaction = async (transaction) => {
    gasLimit = transaction.gasLimit;
    throw new Error("The transaction was only recorded.");
  };
  await send(signer).catch((error: unknown) => {
    if (gasLimit === undefined) throw error;
  });
  return gasLimit;
}
