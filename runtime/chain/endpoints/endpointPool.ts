import { backoffMs } from "../../../sdk/backoff";
import { ContractRevert, RelayerError, describeError } from "../../errors";
import { linkAbort } from "../../async/abort";
import { RpcClient } from "./rpc";
import { quantity } from "./quantity";

/**
 * Events about individual RPC endpoints, reported for the operator's information. Reads continue through the other
 * endpoints.
 */
export type EndpointEvent =
  | { readonly kind: "endpoint_failed"; readonly endpoint: string; readonly reason: string }
  | {
      readonly kind: "endpoint_paused";
      readonly endpoint: string;
      readonly milliseconds: number;
      /** Number of times the endpoint has been paused since its last successful response. */
      readonly pauses: number;
      readonly reason: string;
    }
  | { readonly kind: "endpoint_recovered"; readonly endpoint: string }
  | { readonly kind: "endpoint_disagreed"; readonly endpoint: string; readonly said: string; readonly agreed: string };

/**
 * Rejects unless an RPC endpoint may be used. It runs before the endpoint's first request and after each failure.
 * @param index The endpoint's position in the pool's list.
 */
export type EndpointScreen = (index: number, signal: AbortSignal) => Promise<void>;

export interface EndpointPoolOptions {
  readonly chainId: bigint;
  /** The RPC endpoints to use, each with its provider (`operator`). A plain URL counts as a separate provider. */
  readonly endpoints: readonly (string | { readonly url: string; readonly operator: string })[];
  /** Timeout of one call. Default 5,000. */
  readonly timeoutMs?: number;
  /** Delay in milliseconds before a request is also sent to the next endpoint. Defaults to 500. */
  readonly hedgeMs?: number;
  /**
   * How long an endpoint is paused after two consecutive failures, in milliseconds. The pause doubles with each further
   * failure, up to 16 times this value. Defaults to 1,000.
   */
  readonly penaltyMs?: number;
  readonly observe?: (event: EndpointEvent) => void;
  readonly screen?: EndpointScreen | undefined;
}

const FAILURES_BEFORE_PAUSE = 2;
const LONGEST_PAUSE = 16;
/** Maximum time that `survey` waits after the first response, as a multiple of `hedgeMs`. */
const LONGEST_SURVEY = 4;

/** One RPC endpoint and its recent failure history. */
export class Endpoint {
  private failures = 0;
  private pausedUntil = 0;
  private slowUntil = 0;
  private chainChecked = false;

  constructor(
    readonly name: string,
    /** The RPC provider, meaning the company or person that runs the endpoint. */
    readonly operator: string,
    private readonly client: RpcClient,
    private readonly chainId: bigint,
    private readonly penaltyMs: number,
    private readonly observe: (event: EndpointEvent) => void,
    private readonly screen?: (signal: AbortSignal) => Promise<void> | undefined,
  ) {}

  get paused(): boolean {
    return performance.now() < this.pausedUntil;
  }

  get slow(): boolean {
    return performance.now() < this.slowUntil;
  }

  /** Sends a request. First checks the endpoint's chain id and screens it, once and after each failure. */
  async ask(method: string, params: readonly unknown[], signal: AbortSignal, maxBytes?: number): Promise<unknown> {
    try {
      if (!this.chainChecked) await this.checkChain(signal);
      const result = await this.client.request(method, params, signal, maxBytes);
      this.succeeded();
      return result;
    } catch (error) {
      if (error instanceof ContractRevert) this.succeeded();
      else if (error instanceof RelayerError) this.failed(error.message);
      throw error;
    }
  }

  /** Records an incorrect or missing response, and pauses the endpoint after repeated failures. */
  failed(reason: string): void {
    this.client.discardConnection();
    this.chainChecked = false;
    this.failures += 1;
    this.observe({ kind: "endpoint_failed", endpoint: this.name, reason });
    if (this.failures < FAILURES_BEFORE_PAUSE) return;
    const backoff = { firstMs: this.penaltyMs, maxMs: LONGEST_PAUSE * this.penaltyMs, isExact: true };
    const milliseconds = backoffMs(this.failures - FAILURES_BEFORE_PAUSE, backoff);
    this.pausedUntil = performance.now() + milliseconds;
    const pauses = this.failures - FAILURES_BEFORE_PAUSE + 1;
    this.observe({ kind: "endpoint_paused", endpoint: this.name, milliseconds, pauses, reason });
  }

  /**
   * Temporarily moves this endpoint behind the others because it was slow to respond. This does not count as a failure.
   */
  demote(): void {
    this.slowUntil = performance.now() + this.penaltyMs;
  }

  private succeeded(): void {
    if (this.failures === 0) return;
    this.failures = 0;
    this.pausedUntil = 0;
    this.observe({ kind: "endpoint_recovered", endpoint: this.name });
  }

  private async checkChain(signal: AbortSignal): Promise<void> {
    const actual = quantity(await this.client.request("eth_chainId", [], signal), "chain id");
    if (actual !== this.chainId) {
      throw new RelayerError(
        "CHAIN_ID_MISMATCH",
        `${this.name} serves chain ${actual}, not ${this.chainId}. Check its RPC URL in the configuration`,
        {
          retriable: true,
          alert: true,
          context: { endpoint: this.name, actual, expected: this.chainId },
        },
      );
    }
    await this.screen?.(signal);
    this.chainChecked = true;
  }
}

/** One endpoint's response to a request that was sent to several endpoints. */
export interface Statement {
  readonly endpoint: string;
  readonly said: string;
}

/** Returns the number of distinct RPC providers behind the given endpoints. */
export const countOperators = (endpoints: Iterable<Endpoint>): number =>
  new Set([...endpoints].map(({ operator }) => operator)).size;

/** Thrown when none of the queried endpoints returned a usable response. */
export class NoResponseError extends RelayerError {
  /** @param errors One for each endpoint, with its own error as the cause. */
  constructor(readonly errors: readonly Error[]) {
    const said = errors.map(({ message }) => message);
    super("ENDPOINT_UNAVAILABLE", `All RPC endpoints failed: ${said.join("; ")}`, {
      retriable: true,
      context: { said },
    });
  }
}

/** Endpoints of one chain. */
export class EndpointPool {
  readonly endpoints: readonly Endpoint[];
  readonly observe: (event: EndpointEvent) => void;
  readonly hedgeMs: number;

  constructor(options: EndpointPoolOptions) {
    if (options.endpoints.length === 0) {
      throw new RelayerError("CONFIG_INVALID", "Each chain needs at least one RPC endpoint.");
    }
    this.hedgeMs = options.hedgeMs ?? 500;
    this.observe = options.observe ?? (() => undefined);
    this.endpoints = options.endpoints.map((given, index) => {
      const { url, operator } = typeof given === "string" ? { url: given, operator: given } : given;
      const client = new RpcClient(url, options.timeoutMs ?? 5_000);
      const name = `${client.name}#${index + 1}`;
      const screen = (signal: AbortSignal): Promise<void> | undefined => options.screen?.(index, signal);
      return new Endpoint(name, operator, client, options.chainId, options.penaltyMs ?? 1_000, this.observe, screen);
    });
  }

  /**
   * Returns the endpoints that are not paused, or all endpoints if those belong to fewer than `needed` RPC providers.
   */
  candidates(needed: number): readonly Endpoint[] {
    const healthy = this.endpoints.filter((endpoint) => !endpoint.paused);
    return countOperators(healthy) >= needed ? healthy : this.endpoints;
  }

  /**
   * Runs `operation` on only the endpoint at index `turn`, modulo the number of endpoints.
   * @throws The signal's reason if it was aborted, or otherwise `NoResponseError`.
   */
  async only<Result>(
    operation: (endpoint: Endpoint, signal: AbortSignal) => Promise<Result>,
    signal: AbortSignal,
    turn: number,
  ): Promise<Result> {
    signal.throwIfAborted();
    const endpoint = this.endpoints[turn % this.endpoints.length] as Endpoint;
    try {
      return await operation(endpoint, signal);
    } catch (error) {
      if (signal.aborted) throw signal.reason;
      throw new NoResponseError([named(endpoint, error)]);
    }
  }

  /**
   * Returns the first successful result from any endpoint, starting with the one at index `rotation`. The next endpoint
   * is tried when one fails or is slow. With `strict`, it is tried only when one fails.
   * @throws The `ContractRevert` if the call reverts, once a second RPC provider confirms the revert or all other
   * endpoints have failed.
   * @throws The signal's reason if it was aborted, or `NoResponseError` if all endpoints fail.
   */
  async first<Result>(
    operation: (endpoint: Endpoint, signal: AbortSignal) => Promise<Result>,
    signal: AbortSignal,
    rotation = 0,
    strict = false,
  ): Promise<Result> {
    signal.throwIfAborted();
    const turn = rotation % this.endpoints.length;
    const rotated = [...this.endpoints.slice(turn), ...this.endpoints.slice(0, turn)];
    const rank = (endpoint: Endpoint): number => (endpoint.paused ? 2 : endpoint.slow && !strict ? 1 : 0);
    const queue = rotated.sort((a, b) => rank(a) - rank(b));
    const { controller: losers, unlink } = linkAbort(signal);
    let hedge: NodeJS.Timeout | undefined;
    try {
      return await new Promise<Result>((resolve, reject) => {
        const errors: Error[] = [];
        let reverted: { readonly error: ContractRevert; readonly operator: string } | undefined;
        let asked = 0;
        const askNext = (): void => {
          clearTimeout(hedge);
          const endpoint = queue[asked];
          if (endpoint === undefined) return;
          asked += 1;
          if (asked < queue.length && !strict) {
            hedge = setTimeout(() => {
              endpoint.demote();
              askNext();
            }, this.hedgeMs);
          }
          operation(endpoint, losers.signal).then(resolve, (error: unknown) => {
            if (signal.aborted) return reject(signal.reason);
            if (error instanceof ContractRevert) {
              const { operator } = endpoint;
              reverted ??= { error, operator };
              if (reverted.operator !== operator) return reject(reverted.error);
            }
            errors.push(named(endpoint, error));
            if (errors.length < queue.length) askNext();
            else reject(reverted?.error ?? new NoResponseError(errors));
          });
        };
        askNext();
      });
    } finally {
      clearTimeout(hedge);
      unlink();
      losers.abort(new Error("cancelled because another endpoint responded first"));
    }
  }

  /**
   * Collects responses from several endpoints, for values that no single endpoint should decide. All endpoints that are
   * not paused are queried concurrently.
   *
   * The survey ends as soon as more than half of them return the same response. From `hedgeMs` after the first
   * response, it is enough that more than half have responded at all. Fewer responses could come from fast but
   * dishonest endpoints, so they are accepted only after four times as long, or once all other endpoints have failed.
   * @param wording Converts a response to the string by which responses are compared.
   * @throws The signal's reason if it was aborted, or `NoResponseError` if no endpoint responds.
   */
  async survey<Reply>(
    question: (endpoint: Endpoint) => Promise<Reply>,
    signal: AbortSignal,
    wording: (response: Reply) => string = String,
  ): Promise<readonly Reply[]> {
    signal.throwIfAborted();
    const asked = this.candidates(1);
    const responses: Reply[] = [];
    const errors: Error[] = [];
    let timer: NodeJS.Timeout | undefined;
    try {
      return await new Promise<readonly Reply[]>((resolve, reject) => {
        const end = (): void => {
          if (responses.length > 0) resolve([...responses]);
          else reject(signal.aborted ? signal.reason : new NoResponseError(errors));
        };
        const isMajority = (given: readonly Reply[]): boolean => 2 * given.length > asked.length;
        let isLate = false;
        const waitForMajority = (): void => {
          isLate = true;
          if (isMajority(responses)) end();
          else timer = setTimeout(end, (LONGEST_SURVEY - 1) * this.hedgeMs);
        };
        const accept = (response: Reply): void => {
          responses.push(response);
          timer ??= setTimeout(waitForMajority, this.hedgeMs);
          const alike = responses.filter((each) => wording(each) === wording(response));
          if (isMajority(alike) || (isLate && isMajority(responses))) end();
        };
        for (const endpoint of asked) {
          question(endpoint)
            .then(accept, (error: unknown) => void errors.push(named(endpoint, error)))
            .finally(() => {
              if (responses.length + errors.length === asked.length) end();
            });
        }
      });
    } finally {
      clearTimeout(timer);
    }
  }
}

/** Wraps an error with the endpoint's name. */
function named(endpoint: Endpoint, cause: unknown): Error {
  return new Error(`${endpoint.name}: ${describeError(cause)}`, { cause });
}
