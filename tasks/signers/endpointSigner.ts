import {
  AbstractSigner,
  TypedDataEncoder,
  hexlify,
  toQuantity,
  toUtf8Bytes,
  type Provider,
  type TransactionRequest,
  type TypedDataDomain,
  type TypedDataField,
} from "ethers";
import type { Signed, SignerKind, SignsOrSends } from "../../sdk/chain/signOrSend";
import type { SignerTlsFiles } from "../../runtime/config/keystore";
import { TaskError } from "../taskError";
import { WalletEndpoint } from "./walletEndpoint";

/**
 * A signer whose key is held by an external wallet with a JSON-RPC endpoint, such as a hardware wallet's companion app.
 * The wallet signs each transaction, and also sends it if it cannot sign without sending. All reads go to the network's
 * own RPC endpoint.
 */
export class EndpointSigner extends AbstractSigner implements SignsOrSends {
  private constructor(
    readonly address: string,
    private readonly wallet: WalletEndpoint,
    provider: Provider,
  ) {
    super(provider);
  }

  /** Returns the wallet's accounts. Throws if the wallet is unreachable or on another chain. */
  static async all(
    url: string,
    chainId: bigint,
    provider: Provider,
    tls?: SignerTlsFiles,
  ): Promise<readonly EndpointSigner[]> {
    const wallet = await WalletEndpoint.open(url, chainId, tls);
    return wallet.accounts.map((account) => new EndpointSigner(account, wallet, provider));
  }

  get kind(): SignerKind {
    return this.wallet.broadcasts ? "wallet" : "signs";
  }

  override getAddress(): Promise<string> {
    return Promise.resolve(this.address);
  }

  override connect(provider: Provider): EndpointSigner {
    return new EndpointSigner(this.address, this.wallet, provider);
  }

  async signOrSend(request: TransactionRequest): Promise<Signed> {
    const { to, data, value, gasLimit, nonce, chainId, ...fees } = await this.populateTransaction(request);
    const price =
      fees.maxFeePerGas == null
        ? { gasPrice: quantity(fees.gasPrice) }
        : { maxFeePerGas: quantity(fees.maxFeePerGas), maxPriorityFeePerGas: quantity(fees.maxPriorityFeePerGas) };
    const transaction = {
      from: this.address,
      to: to ?? undefined,
      data: data ?? undefined,
      value: quantity(value ?? 0n),
      gas: quantity(gasLimit),
      nonce: quantity(nonce),
      chainId: quantity(chainId),
      ...price,
    };
    return this.wallet.sign(transaction);
  }

  override signTransaction(): Promise<string> {
    return Promise.reject(new TaskError("The SIGNER_RPC signer sends transactions only through `sendAndConfirm`."));
  }

  override signMessage(message: string | Uint8Array): Promise<string> {
    const bytes = typeof message === "string" ? toUtf8Bytes(message) : message;
    return this.wallet.signMessage(this.address, hexlify(bytes));
  }

  override signTypedData(
    domain: TypedDataDomain,
    types: Record<string, TypedDataField[]>,
    value: Record<string, unknown>,
  ): Promise<string> {
    return this.wallet.signTypedData(this.address, TypedDataEncoder.getPayload(domain, types, value));
  }
}

function quantity(value: unknown): string | undefined {
  return value == null ? undefined : toQuantity(value as bigint);
}
