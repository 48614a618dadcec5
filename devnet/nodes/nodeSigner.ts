import {
  AbstractSigner,
  toQuantity,
  type NonceManager,
  type Provider,
  type Signer,
  type TransactionRequest,
  type TransactionResponse,
} from "ethers";
import type { Signed, SignsOrSends } from "../../sdk/chain/signOrSend";
import type { LocalNode } from "./nodes";

/** The highest gas limit of a transaction on BSC (EIP-7825). */
const MAX_GAS = 16_777_216n;

/**
 * An account of a local node for deploying. What `sendAndConfirm` sends is signed by the node and mined at once,
 * without a gas estimate, which would execute a creation many times. All other calls go to the account's ordinary signer.
 */
export class NodeSigner extends AbstractSigner implements SignsOrSends {
  readonly kind = "node";

  constructor(
    private readonly account: NonceManager,
    private readonly node: Pick<LocalNode, "rpc">,
  ) {
    super(account.provider);
  }

  async signOrSend({ to, data, value, nonce, gasLimit }: TransactionRequest): Promise<Signed> {
    const from = await this.getAddress();
    const numbers = {
      value: toQuantity(value ?? 0),
      nonce: toQuantity(nonce ?? 0),
      gas: toQuantity(gasLimit ?? MAX_GAS),
    };
    const hash = await this.node.rpc<string>("eth_sendTransaction", [{ from, to: to ?? undefined, data, ...numbers }]);
    await this.node.rpc("evm_mine");
    // The ordinary signer counts nonces, and has missed this one.
    this.account.reset();
    return { hash };
  }

  getAddress(): Promise<string> {
    return this.account.getAddress();
  }

  connect(provider: Provider | null): Signer {
    return this.account.connect(provider);
  }

  override sendTransaction(request: TransactionRequest): Promise<TransactionResponse> {
    return this.account.sendTransaction(request);
  }

  signTransaction(request: TransactionRequest): Promise<string> {
    return this.account.signTransaction(request);
  }

  signMessage(message: string | Uint8Array): Promise<string> {
    return this.account.signMessage(message);
  }

  signTypedData(...typedData: Parameters<Signer["signTypedData"]>): Promise<string> {
    return this.account.signTypedData(...typedData);
  }
}
