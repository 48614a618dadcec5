import { getAddress, isAddress } from "ethers";
import { RpcClient, RpcError } from "../chain/endpoints/rpc";
import { RelayerError } from "../errors";
import type { SignerTls } from "./signerTls";
import { signerUrlProblem } from "./signerUrl";

/** The methods for each operation. Web3Signer offers the `eth_` methods, and Clef offers the `account_` methods. */
const LIST_METHODS = ["eth_accounts", "account_list"];
export const TRANSACTION_METHODS = ["eth_signTransaction", "account_signTransaction"];
export const TYPED_DATA_METHODS = ["eth_signTypedData", "account_signTypedData"];

/** The JSON-RPC error code for "method not found". */
const NO_METHOD = -32_601;
const NO_METHOD_PATTERN =
  /method .*(not (found|exist|available|supported|allowed|whitelisted)|does not exist)|unsupported method/i;
/**
 * Matches the error for a missing key. It can also mean a missing method, because a wallet forwards the methods that it
 * lacks to its node, which does not have the key.
 */
const NO_ACCOUNT_PATTERN = /unknown account/i;

/** Advice for rejections that Clef's command line or limitations cause. */
const ADVICE = [
  { said: /ABI signature|not valid ABI/i, advice: "Start Clef with --advanced." },
  { said: /chainid .* does not match/i, advice: "Start Clef with --chainid set to this network's chain ID." },
  {
    said: /unhandled type address\[\]/,
    advice: "Clef cannot sign a list of addresses, so it cannot hold a validator's signing key. Use Web3Signer.",
  },
];

/** Returns a signer's error message, followed by advice if the cause is known. */
export function explainRejection({ message }: RpcError): string {
  const advice = ADVICE.find(({ said }) => said.test(message))?.advice;
  return advice === undefined ? message : `${message}. ${advice}`;
}

/** A signer's unverified response, with the method that it supports. */
export interface SignerResponse {
  readonly method: string;
  readonly result: unknown;
}

/** Returns the signed transaction in a response. Clef wraps it in an object, and Web3Signer does not. */
export const rawTransactionOf = (result: unknown): unknown =>
  typeof result === "object" && result !== null && "raw" in result ? result.raw : result;

/**
 * A JSON-RPC client for a program that holds keys, such as Web3Signer, Clef or a wallet. It finds out which methods the
 * program supports, and does not verify the results.
 *
 * Every request resolves to undefined if the program supports none of the methods. It throws `RpcError` if the program
 * rejects the request, and `ENDPOINT_UNAVAILABLE` if there is no valid response within the timeout.
 */
export class SignerClient {
  /** The URL without its credentials, for logs and errors. */
  readonly name: string;
  private readonly rpc: RpcClient;
  /** The methods that have worked before, which are tried first. */
  private readonly supported = new Set<string>();

  /** @throws `CONFIG_INVALID` if the URL is not an HTTP URL, or uses plain HTTP outside a private network. */
  constructor(
    url: string,
    timeoutMs: number,
    readonly tls: SignerTls,
  ) {
    const problem = signerUrlProblem(url);
    if (problem !== undefined) throw new RelayerError("CONFIG_INVALID", `${problem}.`);
    this.rpc = new RpcClient(url, timeoutMs, tls.credentials());
    this.name = this.rpc.name;
  }

  /** Returns the checksummed addresses of the keys that the program offers. */
  async accounts(signal: AbortSignal): Promise<readonly string[] | undefined> {
    const response = await this.request(LIST_METHODS, () => [], signal);
    if (!Array.isArray(response?.result)) return undefined;
    return response.result.filter(isAddress).map((account) => getAddress(account));
  }

  /**
   * Requests an EIP-712 signature.
   * @param payload The typed data in the JSON format of EIP-712. Clef takes an object, and the others a string.
   */
  signTypedData(
    account: string,
    payload: unknown,
    signal: AbortSignal,
    methods: readonly string[] = TYPED_DATA_METHODS,
  ): Promise<SignerResponse | undefined> {
    const paramsOf = (method: string) => [account, method.startsWith("eth_") ? JSON.stringify(payload) : payload];
    return this.request(methods, paramsOf, signal);
  }

  /** Calls the first of `methods` that the program supports. */
  async request(
    methods: readonly string[],
    paramsOf: (method: string) => readonly unknown[],
    signal: AbortSignal,
  ): Promise<SignerResponse | undefined> {
    const rank = (method: string): number => (this.supported.has(method) ? 0 : 1);
    let missingAccount: RpcError | undefined;
    for (const method of methods.toSorted((a, b) => rank(a) - rank(b))) {
      try {
        const result = await this.rpc.request(method, paramsOf(method), signal);
        this.supported.add(method);
        return { method, result };
      } catch (error) {
        if (!(error instanceof RpcError)) throw this.withTlsAdvice(error);
        if (NO_ACCOUNT_PATTERN.test(error.message)) missingAccount = error;
        else if (error.code !== NO_METHOD && !NO_METHOD_PATTERN.test(error.message)) throw error;
      }
    }
    if (missingAccount !== undefined) throw missingAccount;
    return undefined;
  }

  /** Replaces OpenSSL's message with advice if a request failed because of TLS. Returns any other error unchanged. */
  private withTlsAdvice(error: unknown): unknown {
    // An error with a status is a timeout or an HTTP response.
    if (!(error instanceof RelayerError) || "status" in error.context || !this.name.startsWith("https:")) return error;
    const advice = this.tls.explain(error.message);
    if (advice === undefined) return error;
    const context = { ...error.context, isTlsFailure: true };
    return new RelayerError(error.code, advice, { retriable: error.retriable, context, cause: error });
  }
}
