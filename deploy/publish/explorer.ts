import { setTimeout as delay } from "node:timers/promises";
import { commandFetch } from "../../runtime/http/fetchFor";
import type { Fetch } from "../../sdk/transport/fetch";
import { DeploymentError } from "../deploymentError";
import type { StandardInput } from "../build/compilation";

/** Etherscan's multichain API, which uses one API key for all chains. */
const ETHERSCAN_URL = "https://api.etherscan.io/v2/api";

export interface ExplorerOptions {
  readonly chainId: bigint;
  readonly apiKey: string;
  readonly url?: string;
  /** The pause before each request, in milliseconds. Retries add a multiple of it as a backoff. */
  readonly pauseMs?: number;
  /**
   * The maximum number of attempts for a request that fails temporarily, for example because of the rate limit or
   * because the explorer has not indexed the contract yet.
   */
  readonly attempts?: number;
}

export interface Submission {
  readonly address: string;
  /** The contract's fully qualified name, in the form `path:Name`. */
  readonly qualifiedName: string;
  /** The compiler version, such as `0.8.30+commit.73712a01`. */
  readonly compiler: string;
  readonly input: StandardInput;
  /** Encoded constructor arguments, 0x-prefixed. */
  readonly constructorArgs: string;
}

/** The status of a source verification request. */
export type Verdict =
  | "pending"
  | { readonly outcome: "verified" | "already verified" }
  | { readonly outcome: "failed"; readonly reason: string };

interface ExplorerResponse {
  readonly status: string;
  readonly message: string;
  readonly result: unknown;
}

/** The default pause between requests. Free API keys allow three requests per second. */
const PAUSE_MS = 400;
const ATTEMPTS = 10;
const RETRIABLE = /rate limit|unable to locate contractcode|please try again|temporarily unavailable|timeout/i;
const FORM = { "content-type": "application/x-www-form-urlencoded" };
const ALREADY = /already verified/i;
const PENDING = /pending|in progress/i;

/** A client for a block explorer that implements version 2 of Etherscan's API. */
export class Explorer {
  private readonly url: string;
  private readonly pauseMs: number;
  private readonly attempts: number;

  constructor(private readonly options: ExplorerOptions) {
    this.url = options.url ?? ETHERSCAN_URL;
    this.pauseMs = options.pauseMs ?? PAUSE_MS;
    this.attempts = options.attempts ?? ATTEMPTS;
  }

  async isVerified(address: string): Promise<boolean> {
    const { status, result } = await this.call("getsourcecode", { address });
    if (status !== "1" || !Array.isArray(result)) throw rejected(result);
    const [first] = result as readonly { readonly SourceCode?: string }[];
    return (first?.SourceCode ?? "") !== "";
  }

  /**
   * Submits a contract's source for verification. Returns a receipt to pass to `verdict`, or undefined if the contract
   * is already verified.
   */
  async submit(submission: Submission): Promise<{ readonly receipt: string } | undefined> {
    const { address, qualifiedName, compiler, input, constructorArgs } = submission;
    const args = constructorArgs.slice(2);
    const { status, result } = await this.call(
      "verifysourcecode",
      {},
      {
        contractaddress: address,
        codeformat: "solidity-standard-json-input",
        sourceCode: JSON.stringify(input),
        contractname: qualifiedName,
        compilerversion: `v${compiler}`,
        // Send both the API's original, misspelled field name and the one that it documents now.
        constructorArguements: args,
        constructorArguments: args,
      },
    );
    if (status === "1") return { receipt: String(result) };
    if (ALREADY.test(String(result))) return undefined;
    throw rejected(result);
  }

  async verdict(receipt: string): Promise<Verdict> {
    const { status, result } = await this.call("checkverifystatus", { guid: receipt });
    const text = String(result);
    if (PENDING.test(text)) return "pending";
    if (ALREADY.test(text)) return { outcome: "already verified" };
    return status === "1" ? { outcome: "verified" } : { outcome: "failed", reason: text };
  }

  private async call(
    action: string,
    query: Readonly<Record<string, string>>,
    form?: Readonly<Record<string, string>>,
  ): Promise<ExplorerResponse> {
    const { chainId, apiKey } = this.options;
    const common = { module: "contract", action, apikey: apiKey };
    const url = new URL(this.url);
    url.searchParams.set("chainid", chainId.toString());
    // A POST request carries the API key in its body instead of the URL.
    const shown = form === undefined ? { ...common, ...query } : { module: common.module, action };
    for (const [key, value] of Object.entries(shown)) url.searchParams.set(key, value);
    const post = form && { method: "POST", headers: FORM, body: `${new URLSearchParams({ ...common, ...form })}` };
    const request = post ?? { method: "GET", headers: {} };
    for (let attempt = 1; ; attempt++) {
      await delay(this.pauseMs);
      const response = await commandFetch(url.href, { ...request, signal: AbortSignal.timeout(60_000) }).catch(
        (error: Error) => error,
      );
      if (response instanceof Error) {
        if (attempt === this.attempts) throw unreached(url, response);
      } else {
        const reply = await responseIn(response);
        if (attempt === this.attempts || !RETRIABLE.test(String(reply.result))) return reply;
      }
      await delay(this.pauseMs * attempt);
    }
  }
}

/**
 * Parses the explorer's response. An HTTP error or a body that is not JSON, such as a proxy's error page, counts as a
 * temporary failure.
 */
async function responseIn(response: Awaited<ReturnType<Fetch>>): Promise<ExplorerResponse> {
  try {
    const text = await response.text();
    return response.ok ? (JSON.parse(text) as ExplorerResponse) : unavailable(`HTTP ${response.status}`);
  } catch (error) {
    return unavailable((error as Error).message);
  }
}

/**
 * Creates the error for an unreachable explorer. It aborts the whole run, because requests for the remaining contracts
 * would wait just as long and fail too.
 */
function unreached({ origin }: URL, error: Error): DeploymentError {
  const reason = error instanceof AggregateError ? error.errors.join(", ") : error.message;
  return new DeploymentError(
    `Cannot reach ${origin} (${reason}). Check your network connection, then run the command again.`,
    {
      key: "ETHERSCAN_API_URL",
    },
  );
}

function unavailable(reason: string): ExplorerResponse {
  return { status: "0", message: "NOTOK", result: `temporarily unavailable: ${reason}` };
}

function rejected(result: unknown): DeploymentError {
  const reason = String(result);
  return /api key/i.test(reason)
    ? new DeploymentError(`was rejected by the block explorer: ${reason}`, { key: "ETHERSCAN_API_KEY" })
    : new DeploymentError(`The block explorer rejected the request: ${reason}`);
}
