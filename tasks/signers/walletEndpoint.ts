import { Transaction, type TransactionLike } from "ethers";
import { normalizedSignature } from "../../protocol/walletSignature";
import { NoWalletResponseError, type Signed } from "../../sdk/chain/signOrSend";
import { classifyRejection } from "../../protocol/broadcastError";
import { RpcError } from "../../runtime/chain/endpoints/rpc";
import type { SignerTlsFiles } from "../../runtime/config/keystore";
import { RelayerError, describeError } from "../../runtime/errors";
import { SignerClient, explainRejection, rawTransactionOf } from "../../runtime/signers/signerClient";
import { SignerTls, type SignerTlsNames } from "../../runtime/signers/signerTls";
import { signerUrlProblem } from "../../runtime/signers/signerUrl";
import { TaskError } from "../taskError";
import { announceWait } from "../../sdk/announceWait";
import { SENDS, identifyWallet, type WalletMethods } from "./identifyWallet";

/** A transaction in JSON-RPC format, in which every field is a hex-encoded quantity or byte string. */
export type WalletTransaction = Readonly<Record<string, string | undefined>>;

/** The environment variables that name the TLS files for `SIGNER_RPC`. */
const TLS_VARIABLES: SignerTlsNames = {
  caFile: "SIGNER_TLS_CA_FILE",
  certificateFile: "SIGNER_TLS_CERTIFICATE_FILE",
  keyFile: "SIGNER_TLS_KEY_FILE",
};

/** How long the user has to approve a request in the wallet. The wallet may time out earlier. */
const DECISION_MS = 60 * 60_000;

/** The error code with which Clef and geth end a request that nobody has approved in time. */
const TIMED_OUT = -32_002;
const NO_METHOD = -32_601;
/** The error codes of EIP-1193 for a request that the user has declined, or that needs an authorization. */
const DECLINED: ReadonlySet<unknown> = new Set([4_001, 4_100]);
/** The errors from a wallet's own node that rule out a broadcast. After any other, the node may have the transaction. */
const REFUSED: ReadonlySet<string> = new Set(["insufficientFunds", "underpriced", "nonceAhead", "reserved"]);
const NEVER = new AbortController().signal;

/** Client for a wallet's JSON-RPC endpoint. It identifies the wallet once, and then calls only its own methods. */
export class WalletEndpoint {
  /** The wallet's URL without its credentials. */
  private readonly url: string;

  private constructor(
    private readonly client: SignerClient,
    private readonly methods: WalletMethods,
    readonly accounts: readonly string[],
  ) {
    this.url = client.name;
  }

  /** Connects to a wallet. Throws if it is unreachable, or reports that it is on another chain. */
  static async open(fullUrl: string, chainId: bigint, tls?: SignerTlsFiles): Promise<WalletEndpoint> {
    const problem = signerUrlProblem(fullUrl);
    if (problem !== undefined) throw new TaskError(`SIGNER_RPC: ${problem}.`);
    const client = new SignerClient(fullUrl, DECISION_MS, openTls(fullUrl, tls));
    const url = client.name;
    const { methods, chainId: actual = chainId } = await explained(url, identifyWallet(client, NEVER));
    requireChain(url, actual, chainId);
    const accounts = await explained(url, client.accounts(methods.accounts, NEVER));
    if (accounts.length === 0) {
      throw new TaskError(
        `SIGNER_RPC: the wallet at ${url} shows no accounts. Unlock it and allow access to an account.`,
      );
    }
    return new WalletEndpoint(client, methods, accounts);
  }

  /** True if the wallet cannot sign a transaction without broadcasting it. */
  get broadcasts(): boolean {
    return this.methods.transaction === SENDS;
  }

  /** Asks the wallet once. Throws `NoWalletResponseError` if it is unknown whether the wallet has sent the transaction. */
  async sign(transaction: WalletTransaction): Promise<Signed> {
    const method = this.methods.transaction;
    const result = await explained(this.url, this.client.request(method, [transaction], NEVER));
    if (method === SENDS) return { hash: result as string };
    const raw = rawTransactionOf(result) as string;
    this.requireSame(Transaction.from(raw), transaction);
    return { raw };
  }

  /**
   * Requests an EIP-712 signature from the wallet.
   * @param payload The typed data, in the JSON format of EIP-712.
   */
  async signTypedData(account: string, payload: unknown): Promise<string> {
    const method = this.methods.typedData;
    if (method === undefined) {
      throw new TaskError(
        `SIGNER_RPC: the wallet at ${this.url} does not support signing typed data. If it forwards requests to ` +
          "Clef, set SIGNER_RPC to Clef's own URL.",
      );
    }
    return this.signatureIn(this.client.signTypedData(method, account, payload, NEVER));
  }

  async signMessage(account: string, data: string): Promise<string> {
    const method = this.methods.message;
    if (method === undefined) {
      throw new TaskError(`SIGNER_RPC: the wallet at ${this.url} does not support signing messages.`);
    }
    return this.signatureIn(this.client.request(method, [data, account], NEVER));
  }

  private async signatureIn(response: Promise<unknown>): Promise<string> {
    const signature = normalizedSignature(await explained(this.url, response));
    if (signature === undefined) throw new TaskError(`SIGNER_RPC: the wallet at ${this.url} returned no signature.`);
    return signature;
  }

  /** Throws if the wallet changed the transaction. Only the gas settings may differ. */
  private requireSame(signed: TransactionLike, asked: WalletTransaction): void {
    // Web3Signer signs for its own chain, whichever one the request names.
    requireChain(this.url, BigInt(signed.chainId ?? 0), BigInt(asked.chainId ?? 0));
    const same =
      signed.from?.toLowerCase() === asked.from?.toLowerCase() &&
      signed.to?.toLowerCase() === asked.to?.toLowerCase() &&
      (signed.data ?? "0x") === (asked.data ?? "0x") &&
      BigInt(signed.value ?? 0) === BigInt(asked.value ?? 0) &&
      BigInt(signed.nonce ?? 0) === BigInt(asked.nonce ?? 0);
    if (!same) {
      throw new TaskError(
        `SIGNER_RPC: the wallet at ${this.url} signed a different transaction from the one requested, so it was ` +
          "not sent.",
      );
    }
  }
}

function requireChain(url: string, actual: bigint, wanted: bigint): void {
  if (actual === wanted) return;
  throw new TaskError(`SIGNER_RPC: the wallet at ${url} is on chain ${actual}. Switch it to chain ${wanted}.`);
}

function openTls(url: string, files: SignerTlsFiles | undefined): SignerTls {
  try {
    return new SignerTls(url, files, TLS_VARIABLES);
  } catch (error) {
    throw new TaskError(describeError(error), error);
  }
}

/**
 * Waits for a request to the wallet, and turns its failure into a one-line error that says what to do. Like a prompt,
 * the notice that it is waiting appears even with `--quiet`, because the user may have to act.
 */
function explained<Result>(url: string, request: Promise<Result>): Promise<Result> {
  const waiting = announceWait(`the wallet at ${url}, where you may have to approve a request`, request);
  return waiting.catch((error: unknown) => Promise.reject(rejectionOf(url, error)));
}

/** Returns true if a wallet's error shows that it has broadcast nothing. */
function isRefusal(error: RpcError): boolean {
  if (DECLINED.has(error.code) || error.code === NO_METHOD) return true;
  return /unknown account|revert/i.test(error.message) || REFUSED.has(classifyRejection(error));
}

function rejectionOf(url: string, error: unknown): Error {
  const isRejected = error instanceof RpcError;
  const method = isRejected ? error.method : error instanceof RelayerError ? error.context.method : undefined;
  const reason = describeError(error).replace(`${url}: `, "");
  const isLate = isRejected && error.code === TIMED_OUT;
  if (method === SENDS && !(isRejected && isRefusal(error))) {
    return new NoWalletResponseError(`the wallet at ${url}: ${reason}`, { cause: error });
  }
  if (error instanceof RelayerError && error.context.isTlsFailure === true) {
    return new TaskError(`SIGNER_RPC: cannot connect to the wallet at ${url}. ${reason}`, error);
  }
  if (!isRejected) {
    return new TaskError(
      `SIGNER_RPC: the wallet at ${url} did not respond (${reason}). Start the wallet and allow this request.`,
      error,
    );
  }
  if (error.code === NO_METHOD) {
    return new TaskError(
      `SIGNER_RPC: the server at ${url} does not offer ${error.method}. Check that the URL points to a wallet.`,
      error,
    );
  }
  const explanation = isLate
    ? `${reason}. The request timed out, and approving it now will not send anything. Run this command again.`
    : explainRejection(error);
  return new TaskError(`The wallet rejected the request: ${explanation}`, error);
}
