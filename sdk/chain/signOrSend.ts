import { JsonRpcApiProvider, type Signer, type TransactionRequest } from "ethers";

/**
 * The signed transaction for the caller to broadcast, or the hash if the signer has sent the transaction itself. A
 * signer that chooses its own nonces may also return the nonce.
 */
export type Signed = { readonly raw: string } | { readonly hash: string; readonly nonce?: number };

/** Thrown when a wallet was asked to send a transaction, and it is unknown whether it did or will. */
export class NoWalletResponseError extends Error {}

/**
 * What a signer does with a request.
 * - `signs` returns the signed transaction, so its hash is known before the broadcast.
 * - `node` broadcasts with the given nonce, so asking it again cannot pay twice.
 * - `wallet` broadcasts, and may choose another nonce, so only its user can decide to ask it again.
 */
export type SignerKind = "signs" | "node" | "wallet";

/** A signer that implements {@link signOrSend} itself. */
export interface SignsOrSends {
  readonly kind: SignerKind;
  signOrSend(request: TransactionRequest): Promise<Signed>;
}

/** Goes by a signer's members, because a program's ethers may be another copy than the SDK's. */
export function kindOf(signer: Signer | (Signer & SignsOrSends)): SignerKind {
  if ("signOrSend" in signer) return signer.kind;
  if ("signingKey" in signer && !overridesSending(signer)) return "signs";
  const isHardhatSigner = "_gasLimit" in signer;
  return isHardhatSigner ? "node" : "wallet";
}

/** Returns true if a subclass of ethers' wallets has its own way to send, such as a private relay. */
function overridesSending(signer: object): boolean {
  const parent = Object.getPrototypeOf(signer) as object;
  return "sendTransaction" in parent && (Object.hasOwn(signer, "sendTransaction") || overridesSending(parent));
}

/** Signs a transaction without sending it if the signer can. Otherwise, lets the signer send it. */
export async function signOrSend(
  signer: Signer | (Signer & SignsOrSends),
  request: TransactionRequest,
): Promise<Signed> {
  if ("signOrSend" in signer) return signer.signOrSend(request);
  const kind = kindOf(signer);
  if (kind === "signs") return { raw: await signer.signTransaction(await signer.populateTransaction(request)) };
  if (kind === "wallet") return signer.sendTransaction(request);
  // The `sendTransaction` of Hardhat's signer polls for the transaction before it reveals the hash, and one failed poll
  // ends the process with an unhandled rejection.
  const transaction = JsonRpcApiProvider.prototype.getRpcTransaction({ ...request, from: await signer.getAddress() });
  return { hash: await (signer.provider as JsonRpcApiProvider).send("eth_sendTransaction", [transaction]) };
}
