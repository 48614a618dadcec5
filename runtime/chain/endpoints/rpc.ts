import { isHexBytes } from "../../../protocol/hex";
import { ResponseTooLargeError, readResponseText, httpRequest, type TlsCredentials } from "../../http/httpRequest";
import { ContractRevert, RelayerError } from "../../errors";
import { TimedOut, within } from "../../async/abort";
import { httpUrlProblem } from "../../secretUrl";
import { EndpointRedactor } from "./endpointRedactor";
import { fields } from "./quantity";

/** A JSON-RPC error returned by an endpoint. */
export class RpcError extends Error {
  constructor(
    readonly endpoint: string,
    readonly method: string,
    readonly code: number,
    message: string,
    readonly data: unknown,
  ) {
    super(message);
    this.name = "RpcError";
  }
}

/**
 * Sends a JSON-RPC request to an endpoint of the caller's choice, and returns its result.
 * @param maxBytes Maximum size of the response, for a transport that can enforce one.
 */
export type Ask = (method: string, params: readonly unknown[], maxBytes?: number) => Promise<unknown>;

/**
 * Default maximum response size in bytes. Many requests run concurrently, and an endpoint could make every response
 * this large.
 */
const MAX_RESPONSE_BYTES = 4 * 1024 * 1024;
/**
 * Maximum size in bytes of a response whose length depends on a block's contents. The worst case is the logs of one
 * block: 17.5 MB at 8 gas per byte and 140 million gas, doubled by hex encoding.
 */
export const BLOCK_BYTES = 64 * 1024 * 1024;

/** Returns the response size limit for a request. Logs, receipts and full blocks get the larger limit. */
function maxBytesOf(method: string, params: readonly unknown[]): number {
  const holdsBlock = /^eth_get(Logs|TransactionReceipt|BlockReceipts)$/.test(method) || params[1] === true;
  return holdsBlock ? BLOCK_BYTES : MAX_RESPONSE_BYTES;
}

/** Scheme, host and port of a URL; everything else may contain a key. */
export function redactUrl(url: string): string {
  const { protocol, host, pathname, search } = new URL(url);
  return `${protocol}//${host}${pathname.length > 1 || search.length > 0 ? "/…" : ""}`;
}

const REVERT_CODE = 3;
/** Matches the errors with which nodes report that a call's gas limit is too low to start or to finish it. */
const OUT_OF_GAS = /out ?of ?gas|intrinsic gas|floor data gas|gas floor|insufficient gas|requires at least \d+ gas/i;

/** Revert data of an error, which nodes nest differently; undefined if it is not a revert. */
function revertData(error: RpcError, [call]: readonly unknown[]): string | undefined {
  if (error.method !== "eth_call" && error.method !== "eth_estimateGas") return undefined;
  let data: unknown = error.data;
  if (typeof data === "object" && data !== null && "data" in data) data = data.data;
  const hex = typeof data === "string" && isHexBytes(data) ? data : undefined;
  if (error.code === REVERT_CODE || /revert/i.test(error.message)) return hex ?? "0x";
  // Without a gas limit in the request, the limit is the endpoint's own, and another endpoint may have a higher one.
  const hasGasLimit = typeof call === "object" && call !== null && "gas" in call;
  return hasGasLimit && OUT_OF_GAS.test(error.message) ? "0x" : undefined;
}

/** The error codes for an unknown method, invalid parameters and a rate limit. */
const CALLER_CODES = [-32_601, -32_602, 429];

/** False if the request itself caused an error. Nodes report outages, such as a lost database, under all other codes. */
const mayBeOutage = (error: unknown): boolean =>
  !(error instanceof ContractRevert || (error instanceof RpcError && CALLER_CODES.includes(error.code)));

/** Error types that are rethrown unchanged. Any other error means that the endpoint did not respond. */
const RESPONSE_ERRORS = [RpcError, RelayerError, ContractRevert, ResponseTooLargeError] as const;

/** JSON-RPC over HTTP to one endpoint. All errors name the endpoint without its credentials. */
export class RpcClient {
  readonly name: string;
  private readonly url: URL;
  private readonly redactor: EndpointRedactor;
  readonly #tls: TlsCredentials | undefined;
  private nextId = 1;
  private discardLatest: (() => void) | undefined;

  constructor(
    url: string,
    private readonly timeoutMs: number,
    tls?: TlsCredentials,
  ) {
    const problem = httpUrlProblem(url);
    if (problem !== undefined) throw new RelayerError("CONFIG_INVALID", `An RPC URL is invalid. ${problem}.`);
    this.name = redactUrl(url);
    this.url = new URL(url);
    this.#tls = tls;
    this.redactor = new EndpointRedactor(url);
  }

  /**
   * Sends one JSON-RPC request and returns its result.
   * @throws {@link RpcError} if the endpoint returned an error, or `ContractRevert` if that error is a revert.
   * @throws `ENDPOINT_UNAVAILABLE` if there was no valid response.
   * @throws `ResponseTooLargeError` if the response exceeds `maxBytes`.
   * @throws The signal's reason if it was aborted.
   */
  async request(
    method: string,
    params: readonly unknown[],
    signal: AbortSignal,
    maxBytes = maxBytesOf(method, params),
  ): Promise<unknown> {
    signal.throwIfAborted();
    const id = this.nextId++;
    try {
      return await within(this.timeoutMs, signal, async (limited) => {
        const body = JSON.stringify({ jsonrpc: "2.0", id, method, params });
        const response = await httpRequest(this.url, limited, body, this.#tls);
        const text = await readResponseText(response, maxBytes);
        this.discardLatest = response.discardConnection;
        try {
          return this.result({ id, method, params }, response.status, text);
        } catch (error) {
          if (mayBeOutage(error)) this.discardConnection();
          throw error;
        }
      });
    } catch (error) {
      if (signal.aborted) throw signal.reason;
      if (RESPONSE_ERRORS.some((kind) => error instanceof kind)) throw error;
      throw this.unavailable(method, this.explain(error), error instanceof TimedOut ? "timeout" : undefined);
    }
  }

  /** Ends the reuse of the connection that delivered the latest response, because that response was wrong. */
  discardConnection(): void {
    this.discardLatest?.();
  }

  private result(
    { id, method, params }: { readonly id: number; readonly method: string; readonly params: readonly unknown[] },
    status: number,
    text: string,
  ): unknown {
    const said = (): string => `HTTP status ${status}: ${this.redactor.first(text)}`;
    let reply: Readonly<Record<string, unknown>>;
    try {
      reply = fields(JSON.parse(text), "JSON-RPC answer");
    } catch {
      throw this.unavailable(
        method,
        status === 200 ? `the response is not JSON-RPC: ${this.redactor.first(text)}` : said(),
        status,
      );
    }
    // Errors have no id if the endpoint could not parse the request.
    const isError = reply.error !== undefined && reply.error !== null;
    if (reply.id !== id && !(isError && (reply.id ?? null) === null)) {
      throw this.unavailable(method, status === 200 ? "the response ID does not match the request ID" : said(), status);
    }
    if (isError) {
      // Rate limits and rejected keys often come without a code.
      if (typeof reply.error !== "object") throw this.unavailable(method, said(), status);
      const { code, message, data } = fields(reply.error, "JSON-RPC error");
      // The HTTP status identifies a rate limit more reliably than the provider's code.
      const kind = status === 429 ? status : Number(code ?? 0);
      const error = new RpcError(this.name, method, kind, this.redactor.first(String(message ?? "")), data);
      const revert = revertData(error, params);
      if (revert !== undefined) throw new ContractRevert(revert, error.message);
      throw error;
    }
    if (status !== 200) throw this.unavailable(method, said(), status);
    if (!("result" in reply)) {
      throw this.unavailable(method, `the response has no result: ${this.redactor.first(text)}`);
    }
    return reply.result;
  }

  /** Creates the error for a missing or unusable response. `status` is the HTTP status or `"timeout"`, if known. */
  private unavailable(method: string, reason: string, status?: number | "timeout"): RelayerError {
    return new RelayerError("ENDPOINT_UNAVAILABLE", `${this.name}: ${reason}`, {
      retriable: true,
      context: { endpoint: this.name, method, ...(status !== undefined && { status }) },
    });
  }

  private explain(error: unknown): string {
    if (!(error instanceof Error)) return "unknown failure";
    // A host with several addresses fails with one error for each.
    return this.redactor.first(error instanceof AggregateError ? error.errors.join(", ") : error.message);
  }
}
