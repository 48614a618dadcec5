import type { Signer } from "ethers";
import { normalizedSignature } from "../../protocol/walletSignature";

/**
 * Asks a wallet for an EIP-712 signature, and returns it in the form that the contracts accept.
 * @throws TypeError if the wallet returns something else.
 */
export async function typedSignature(
  wallet: Pick<Signer, "signTypedData">,
  ...data: Parameters<Signer["signTypedData"]>
): Promise<string> {
  const signature = normalizedSignature(await wallet.signTypedData(...data));
  if (signature === undefined) throw new TypeError("The wallet did not return a signature.");
  return signature;
}
