import { getAddress, isAddress } from "ethers";
import { RpcClient, RpcError } from "../chain/endpoints/rpc";
import { RelayerError } from "../errors";
import type { SignerTls } from "./signerTls";
import { signerUrlProblem } from "./signerUrl";

/** The JSON-RPC methods that a program answers itself. */
export interface SignerMethods {
  readonly accounts: string;
  readonly transaction: string;
  readonly typedData: string;
}

export const WEB3SIGNER: SignerMethods = {
  accounts: "eth_accounts",
  transaction: "eth_signTransaction",
  typedData: "eth_signTypedData",
};

const CLEF: SignerMethods = {
  accounts: "account_list",
  transaction: "account_signTransaction",
  typedData: "account_signTypedData",
};

/** The code of an `RpcError` for an HTTP rate limit, which says nothing about the method. */
const RATE_LIMITED = 429;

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

/** Returns the signed transaction in a response. Clef wraps it in an object, and Web3Signer does not. */
export const rawTransactionOf = (result: unknown): unknown =>
  typeof result === "object" && result !== null && "raw" in result ? result.raw : result;

/**
 * A JSON-RPC client for a program that holds keys, such as Web3Signer, Clef or a wallet. It does not verify the results.
 *
 * A request throws `RpcError` if the program rejects it, and `ENDPOINT_UNAVAILABLE` if there is no valid response
 * within the timeout.
 */
export class SignerClient {
  /** The URL without its credentials, for logs and errors. */
  readonly name: string;
  private readonly rpc: RpcClient;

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

  /**
   * Returns the methods of Web3Signer or Clef, or undefined if the program is neither.
   *
   * Web3Signer and wallets forward the methods that they lack to a node, so an error says nothing about the program,
   * and a result may be the node's. Web3Signer's method comes first, so that nothing is ever sent to its node.
   */
  async identify(signal: AbortSignal): Promise<SignerMethods | undefined> {
    if ((await this.probe("health_status", signal)) === "OK") return WEB3SIGNER;
    return (await this.probe("account_version", signal)) === undefined ? undefined : CLEF;
  }

  /** Calls a method that the program may lack, and returns its result if that is a string. */
  async probe(method: string, signal: AbortSignal): Promise<string | undefined> {
    try {
      const result = await this.request(method, [], signal);
      return typeof result === "string" ? result : undefined;
    } catch (error) {
      if (error instanceof RpcError && error.code !== RATE_LIMITED) return undefined;
      throw error;
    }
  }

  /** Returns the checksummed addresses of the keys that the program offers. */
  async accounts(method: string, signal: AbortSignal): Promise<readonly string[]> {
    const result = await this.request(method, [], signal);
    return Array.isArray(result) ? result.filter(isAddress).map((account) => getAddress(account)) : [];
  }

  /**
   * Requests an EIP-712 signature.
   * @param payload The typed data in the JSON format of EIP-712. Clef takes an object, and the others a string.
   */
  signTypedData(method: string, account: string, payload: unknown, signal: AbortSignal): Promise<unknown> {
    return this.request(method, [account, method === CLEF.typedData ? payload : JSON.stringify(payload)], signal);
  }

  async request(method: string, params: readonly unknown[], signal: AbortSignal): Promise<unknown> {
    try {
      return await this.rpc.request(method, params, signal);
    } catch (error) {
      throw this.withTlsAdvice(error);
    }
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
