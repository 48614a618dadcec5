import { AbstractSigner, BaseWallet, JsonRpcApiProvider, type Signer, type TransactionRequest } from "ethers";

/**
 * The signed transaction for the caller to broadcast, or the hash if the signer has sent the transaction itself. A
 * signer that chooses its own nonces also returns the nonce.
 */
export type Signed = { readonly raw: string } | { readonly hash: string; readonly nonce?: number };

/** Thrown when a wallet was asked to send a transaction, and it is unknown whether it did or will. */
export class NoWalletResponseError extends Error {}

/** A signer that implements {@link signOrSend} itself. */
export interface SignsOrSends {
  signOrSend(request: TransactionRequest): Promise<Signed>;
}

/**
 * Signs a transaction without sending it if the signer can, so that its hash is known before the broadcast. Otherwise,
 * lets the signer send it.
 */
export async function signOrSend(signer: Signer | SignsOrSends, request: TransactionRequest): Promise<Signed> {
  if ("signOrSend" in signer) return signer.signOrSend(request);
  if (signer instanceof BaseWallet) {
    return { raw: await signer.signTransaction(await signer.populateTransaction(request)) };
  }
  if (signer instanceof AbstractSigner) return signer.sendTransaction(request);
  // This is Hardhat's signer. Its `sendTransaction` polls for the transaction before it reveals the hash, and one
  // failed poll ends the process with an unhandled rejection.
  const transaction = JsonRpcApiProvider.prototype.getRpcTransaction({ ...request, from: await signer.getAddress() });
  return { hash: await (signer.provider as JsonRpcApiProvider).send("eth_sendTransaction", [transaction]) };
}
