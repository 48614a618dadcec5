import { FetchRequest, JsonRpcProvider, Network, Transaction, getAddress, type TransactionLike } from "ethers";
import { TaskError } from "../taskError";
import { NoWalletResponseError } from "./noResponse";
import { lostEndpoint } from "../../deploy/rpcErrors";

/** A transaction in JSON-RPC format, in which every field is a hex-encoded quantity or byte string. */
export type WalletTransaction = Readonly<Record<string, string | undefined>>;

/**
 * A wallet's response to a transaction request: the hash if the wallet sent the transaction, or the raw signed
 * transaction for the caller to broadcast.
 */
export type Signed = { readonly hash: string } | { readonly raw: string };

/** How long the user has to approve a request in the wallet. The wallet may time out earlier. */
const DECISION_MS = 60 * 60_000;

/**
 * The JSON-RPC methods to try for each wallet operation, in order of preference. Sign-only methods come first, because
 * approving such a request after it has timed out cannot send a transaction. Clef uses the `account_` methods,
 * Web3Signer uses the `eth_` methods, and Frame sends transactions itself.
 */
const LISTS = ["eth_accounts", "account_list"] as const;
const SENDS = "eth_sendTransaction";
const SIGNS = ["eth_signTransaction", "account_signTransaction", SENDS] as const;
const SIGNS_TYPED_DATA = ["eth_signTypedData_v4", "eth_signTypedData", "account_signTypedData"] as const;

/** The JSON-RPC error code for "method not found". */
const NO_METHOD = -32_601;
/**
 * Matches error messages that mean that a method is unsupported. This includes "unknown account", because a wallet that
 * lacks a method may forward the request to its node, which does not have the account.
 */
const NO_METHOD_PATTERN =
  /method .*(not (found|exist|available|supported|allowed|whitelisted)|does not exist)|unsupported method|unknown account/i;
const TIMED_OUT = /timed? ?-?out/i;

/** Advice for rejections that come from Clef's configuration and not from the user. */
const ADVICE: readonly { readonly said: RegExp; readonly advice: string }[] = [
  { said: /ABI signature|not valid ABI/i, advice: "Start Clef with --advanced." },
  { said: /chainid .* does not match/i, advice: "Start Clef with --chainid set to this network's chain ID." },
];

interface RpcResponse {
  readonly code: number;
  readonly message: string;
}

/** Client for a wallet's JSON-RPC endpoint. It uses whichever methods the wallet supports. */
export class WalletEndpoint {
  private constructor(
    private readonly url: string,
    private readonly rpc: JsonRpcProvider,
    readonly accounts: readonly string[],
  ) {}

  /**
   * Connects to a wallet. Throws if it is unreachable or on another chain. A wallet without `eth_chainId` signs for
   * the chain ID in the transaction.
   */
  static async open(url: string, chainId: bigint): Promise<WalletEndpoint> {
    const options = { staticNetwork: true, batchMaxCount: 1, cacheTimeout: -1 } as const;
    const connection = new FetchRequest(url);
    connection.timeout = DECISION_MS;
    const rpc = new JsonRpcProvider(connection, Network.from(chainId), options);
    const { response: stands } = await ask(url, rpc, ["eth_chainId"], () => []);
    if (stands !== undefined && BigInt(stands as string) !== chainId) {
      throw new TaskError(
        `SIGNER_RPC: the wallet at ${url} is on chain ${BigInt(stands as string)}. Switch it to chain ${chainId}.`,
      );
    }
    const { response: accounts } = await ask(url, rpc, LISTS, () => []);
    if (accounts === undefined)
      throw new TaskError(
        `SIGNER_RPC: the server at ${url} has no method for listing accounts. Check that the URL points to a wallet.`,
      );
    const shown = accounts as readonly string[];
    if (shown.length === 0)
      throw new TaskError(
        `SIGNER_RPC: the wallet at ${url} shows no accounts. Unlock it and allow access to an account.`,
      );
    return new WalletEndpoint(url, rpc, shown.map(getAddress));
  }

  async sign(transaction: WalletTransaction): Promise<Signed> {
    const { method, response } = await ask(this.url, this.rpc, SIGNS, () => [transaction]);
    if (method === undefined)
      throw new TaskError(`SIGNER_RPC: the wallet at ${this.url} does not support signing transactions.`);
    if (method === SENDS) return { hash: response as string };
    const raw = typeof response === "string" ? response : (response as { readonly raw: string }).raw;
    this.requireSame(Transaction.from(raw), transaction);
    return { raw };
  }

  /**
   * Requests an EIP-712 signature from the wallet.
   * @param payload The typed data, in the JSON format of EIP-712.
   */
  async signTypedData(account: string, payload: unknown): Promise<string> {
    const { response } = await ask(this.url, this.rpc, SIGNS_TYPED_DATA, (method) =>
      method.startsWith("eth_") ? [account, JSON.stringify(payload)] : [account, payload],
    );
    if (response === undefined) {
      throw new TaskError(
        `SIGNER_RPC: the wallet at ${this.url} does not support signing typed data. If it forwards requests to ` +
          "Clef, set SIGNER_RPC to Clef's own URL.",
      );
    }
    return response as string;
  }

  async signMessage(account: string, data: string): Promise<string> {
    const { response } = await ask(this.url, this.rpc, ["personal_sign"], () => [data, account]);
    if (response === undefined)
      throw new TaskError(`SIGNER_RPC: the wallet at ${this.url} does not support signing messages.`);
    return response as string;
  }

  /** Throws if the wallet changed the transaction. Only the gas settings may differ. */
  private requireSame(signed: TransactionLike, asked: WalletTransaction): void {
    const same =
      signed.from?.toLowerCase() === asked.from?.toLowerCase() &&
      signed.to?.toLowerCase() === asked.to?.toLowerCase() &&
      (signed.data ?? "0x") === (asked.data ?? "0x") &&
      BigInt(signed.value ?? 0) === BigInt(asked.value ?? 0) &&
      BigInt(signed.nonce ?? 0) === BigInt(asked.nonce ?? 0) &&
      BigInt(signed.chainId ?? 0) === BigInt(asked.chainId ?? 0);
    if (!same)
      throw new TaskError(
        `SIGNER_RPC: the wallet at ${this.url} signed a different transaction from the one requested, so it was ` +
          "not sent.",
      );
  }
}

/** Calls the first of `methods` that the wallet supports. Returns an empty object if it supports none. */
async function ask<Method extends string>(
  url: string,
  rpc: JsonRpcProvider,
  methods: readonly Method[],
  paramsOf: (method: Method) => readonly unknown[],
): Promise<{ readonly method?: Method; readonly response?: unknown }> {
  for (const method of methods) {
    try {
      return { method, response: await rpc.send(method, [...paramsOf(method)]) };
    } catch (error) {
      if (!lacksMethod(responseIn(error))) throw rejectionOf(url, method, error);
    }
  }
  return {};
}

/** Builds a one-line error from the wallet's own message, without the full request that libraries append. */
function rejectionOf(url: string, method: string, error: unknown): Error {
  const response = responseIn(error);
  const lost = response === undefined ? (lostEndpoint(error) ?? "no response") : undefined;
  const late = response !== undefined && TIMED_OUT.test(response.message);
  if (method === SENDS && (response === undefined || late)) {
    return new NoWalletResponseError(`the wallet at ${url}: ${lost ?? response?.message}`, { cause: error });
  }
  if (response === undefined) {
    return new TaskError(
      `SIGNER_RPC: the wallet at ${url} did not respond (${lost}). Start the wallet and allow this request.`,
      error,
    );
  }
  const words = response.message.split("\n", 1)[0] ?? "";
  const advice = late
    ? "The request timed out, and approving it now will not send anything. Run this command again."
    : ADVICE.find(({ said }) => said.test(words))?.advice;
  return new TaskError(`The wallet rejected the request: ${words}${advice === undefined ? "" : `. ${advice}`}`, error);
}

/** Returns the JSON-RPC error that the wallet sent, or undefined if it did not respond. */
function responseIn(error: unknown): RpcResponse | undefined {
  const { error: inner, info } = error as { readonly error?: unknown; readonly info?: { readonly error?: unknown } };
  const response = (inner ?? info?.error) as Partial<RpcResponse> | undefined;
  return typeof response?.message === "string" ? { code: response.code ?? 0, message: response.message } : undefined;
}

function lacksMethod(response: RpcResponse | undefined): boolean {
  return response !== undefined && (response.code === NO_METHOD || NO_METHOD_PATTERN.test(response.message));
}
