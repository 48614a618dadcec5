import { TypedDataEncoder, getAddress, toQuantity, type TypedDataDomain, type TypedDataField } from "ethers";
import { HEADER_TYPES, ROTATION_TYPES, domain } from "../../protocol/crosschain/header";
import { CERTIFICATE_TYPES, rollupDomain } from "../../protocol/layer2/batches/certificate";
import { RpcError } from "../chain/endpoints/rpc";
import type { RemoteKeySource } from "../config/keystore";
import { RelayerError, describeError } from "../errors";
import type { AttestationSigner, CertificateSigner, RemoteTransactionSigner, UnsignedTransaction } from "../ports";
import { SignerClient, WEB3SIGNER, explainRejection, rawTransactionOf, type SignerMethods } from "./signerClient";
import { SignerTls } from "./signerTls";
import { verifySignature, verifyTransaction } from "./verifyResponse";

type Types = Record<string, TypedDataField[]>;

/** The operation that lists a signer's keys. Every other operation signs something. */
export const LISTING = "account list";

/**
 * Called when a request starts, with a description such as `Header` or `transaction on chain 56`. The function that it
 * returns is called when the request ends, with the error if it failed.
 */
export type ObserveRequest = (operation: string) => (error?: RelayerError) => void;

/** What a key signs typed data for: a validator's statements, or the transfers of a layer 2 account. */
export type TypedDataUse = "validator" | "layer2";

const NEVER = new AbortController().signal;

/**
 * A key that a remote signer holds, such as Web3Signer or Clef. Every response is verified before it is returned.
 *
 * The signer has no slashing protection, so record a statement in the database before requesting its signature.
 * A request that fails or times out may still have been signed.
 *
 * Each method throws `SIGNER_UNAVAILABLE` if the signer does not respond in time or rejects the request, and
 * `SIGNATURE_INVALID` if its response is wrong. Both errors are retriable.
 */
export class RemoteKey implements AttestationSigner, CertificateSigner, RemoteTransactionSigner {
  readonly address: string;
  /** The clients by decimal chain ID, or one client for all chains under the empty string. */
  readonly #clients: ReadonlyMap<string, SignerClient>;
  /** The methods of each signer that has been identified. */
  readonly #methods = new Map<SignerClient, SignerMethods>();

  /** @throws `CONFIG_INVALID` if a URL or a TLS file is unusable. */
  constructor(
    { address, rpc, timeoutMs, tls }: RemoteKeySource,
    private readonly observe: ObserveRequest = () => () => undefined,
  ) {
    this.address = getAddress(address);
    const urls = Object.entries(typeof rpc === "string" ? { "": rpc } : rpc);
    const clientOf = (url: string) => new SignerClient(url, timeoutMs, new SignerTls(url, tls));
    this.#clients = new Map(urls.map(([chainId, url]) => [chainId, clientOf(url)]));
  }

  /** The signers' URLs without their credentials. */
  get location(): string {
    return [...new Set([...this.#clients.values()].map(({ name }) => name))].join(", ");
  }

  /** The time at which the client certificate expires, in Unix milliseconds. Undefined if there is none. */
  get certificateExpiresAtMs(): number | undefined {
    return this.clientFor(undefined).tls.expiresAtMs;
  }

  getAddress(): Promise<string> {
    return Promise.resolve(this.address);
  }

  /** Checks that every configured signer responds and lists this key. It signs nothing. */
  async requireListed(signal: AbortSignal): Promise<void> {
    const checks = [...this.#clients].map(([chainId, client]) =>
      this.attempt(chainId === "" ? LISTING : `${LISTING} on chain ${chainId}`, client, signal, async (methods) => {
        const accounts = await client.accounts(methods.accounts, signal);
        if (accounts.includes(this.address)) return;
        throw new Error(`It does not list the key ${this.address}.`);
      }),
    );
    await Promise.all(checks);
  }

  /**
   * Checks that the signer can sign the typed data of a use, by requesting a signature that no contract accepts. A
   * validator's test contains a list of addresses as a rotation does, because Clef cannot sign one.
   */
  async requireTypedData(use: TypedDataUse, signal: AbortSignal): Promise<void> {
    const [type, keys] = use === "validator" ? ["address[]", [this.address]] : ["address", this.address];
    await this.sign({ name: "COS GameNet", version: "1" }, { SignerCheck: [{ name: "keys", type }] }, { keys }, signal);
  }

  signHeader: AttestationSigner["signHeader"] = (header, target, signal) =>
    this.signCompact(domain(target), HEADER_TYPES, header, signal);

  signRotation: AttestationSigner["signRotation"] = (rotation, target, signal) =>
    this.signCompact(domain(target), ROTATION_TYPES, rotation, signal);

  signCertificate: CertificateSigner["signCertificate"] = (certificate, target, signal) =>
    this.signCompact(rollupDomain(target), CERTIFICATE_TYPES, certificate, signal);

  /** Signs EIP-712 typed data, like an ethers `Signer`. Returns the 65-byte signature. */
  async signTypedData(scope: TypedDataDomain, types: Types, value: object, signal = NEVER): Promise<string> {
    return (await this.sign(scope, types, value, signal)).serialized;
  }

  requestTransaction(transaction: UnsignedTransaction, signal: AbortSignal): Promise<string> {
    const client = this.clientFor(transaction.chainId);
    const request = transactionRequest(this.address, transaction);
    return this.attempt(`transaction on chain ${transaction.chainId}`, client, signal, async (methods) => {
      const result = await client.request(methods.transaction, [request], signal);
      return verifyTransaction(rawTransactionOf(result), transaction, this.address);
    });
  }

  private async signCompact(scope: TypedDataDomain, types: Types, value: object, signal = NEVER): Promise<string> {
    return (await this.sign(scope, types, value, signal)).compactSerialized;
  }

  private sign(scope: TypedDataDomain, types: Types, value: object, signal: AbortSignal) {
    const client = this.clientFor(scope.chainId);
    const payload = TypedDataEncoder.getPayload(scope, types, value) as { readonly primaryType: string };
    return this.attempt(payload.primaryType, client, signal, async (methods) => {
      const result = await client.signTypedData(methods.typedData, this.address, payload, signal);
      return verifySignature(result, TypedDataEncoder.hash(scope, types, value), this.address);
    });
  }

  /** Returns the chain's own signer if it has one, and otherwise the first. Any signer can sign typed data. */
  private clientFor(chainId: TypedDataDomain["chainId"]): SignerClient {
    return this.#clients.get(`${chainId}`) ?? ([...this.#clients.values()][0] as SignerClient);
  }

  /** Identifies a signer unless that has been done. A program that is not Clef must offer Web3Signer's methods. */
  private async methodsOf(client: SignerClient, signal: AbortSignal): Promise<SignerMethods> {
    const methods = this.#methods.get(client) ?? (await client.identify(signal)) ?? WEB3SIGNER;
    this.#methods.set(client, methods);
    return methods;
  }

  /** Runs one request, reports its outcome, and turns any failure into a retriable error. */
  private async attempt<Result>(
    operation: string,
    client: SignerClient,
    signal: AbortSignal,
    request: (methods: SignerMethods) => Promise<Result>,
  ): Promise<Result> {
    const report = this.observe(operation);
    try {
      const result = await request(await this.methodsOf(client, signal));
      report();
      return result;
    } catch (cause) {
      signal.throwIfAborted();
      // The operator may be replacing the program behind this URL.
      this.#methods.delete(client);
      const isInvalid = cause instanceof RelayerError && cause.code === "SIGNATURE_INVALID";
      const reason =
        cause instanceof RpcError
          ? `It rejected the request: ${explainRejection(cause)}`
          : describeError(cause).replace(`${client.name}: `, "There was no valid response: ");
      const error = new RelayerError(
        isInvalid ? "SIGNATURE_INVALID" : "SIGNER_UNAVAILABLE",
        `A request to the remote signer at ${client.name} failed (${operation}). ${reason}`,
        { retriable: true, context: { address: this.address, operation } },
      );
      report(error);
      throw error;
    }
  }
}

/**
 * Formats a transaction for `eth_signTransaction`. Signers infer its type from the fee fields. Blobs are not sent,
 * because the signature covers only their versioned hashes.
 */
function transactionRequest(from: string, transaction: UnsignedTransaction): object {
  const { type, maxFeePerGas, maxPriorityFeePerGas, maxFeePerBlobGas, blobVersionedHashes } = transaction;
  const { chainId, nonce, gasLimit: gas, value, to, data } = transaction;
  const fees = type === 0 ? { gasPrice: maxFeePerGas } : { maxFeePerGas, maxPriorityFeePerGas };
  const numbers = { chainId, nonce, gas, value, ...fees, ...(type === 3 && { maxFeePerBlobGas }) };
  return {
    // Clef warns about an address without a checksum.
    from,
    to: getAddress(to),
    data,
    ...Object.fromEntries(Object.entries(numbers).map(([name, number]) => [name, toQuantity(number)])),
    ...(type === 3 && { blobVersionedHashes }),
  };
}
