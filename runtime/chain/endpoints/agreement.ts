import { linkAbort } from "../../async/abort";
import { RelayerError, type RelayerErrorCode, describeError } from "../../errors";
import { NoResponseError, countOperators, type Endpoint, type EndpointPool, type Statement } from "./endpointPool";

/** The errors of an endpoint that serves something other than what the configuration expects. */
const MISMATCHES: readonly RelayerErrorCode[] = ["CHAIN_ID_MISMATCH", "CONTRACTS_INCOMPATIBLE"];

/** Sends requests for which a quorum of RPC providers must return the same response. */
export class Agreement {
  constructor(
    readonly chainId: bigint,
    readonly pool: EndpointPool,
    /** Number of distinct RPC providers that must agree. */
    readonly quorum: number,
  ) {}

  /** True if these endpoints form a quorum. */
  reached(endpoints: Iterable<Endpoint>): boolean {
    return countOperators(endpoints) >= this.quorum;
  }

  /**
   * Queries all candidate endpoints concurrently and resolves as soon as `done` returns a result. If no result is
   * reached, rejects with an error that lists every endpoint's response.
   */
  async collect<Result>(
    subject: string,
    ask: (endpoint: Endpoint, signal: AbortSignal) => Promise<string>,
    done: () => Result | undefined,
    signal: AbortSignal,
    disagree: () => boolean = () => false,
  ): Promise<Result> {
    signal.throwIfAborted();
    const { pool, quorum, chainId } = this;
    const statements = new Map<Endpoint, Statement>();
    const errors: unknown[] = [];
    const { controller: rest, unlink } = linkAbort(signal);
    const round = async (endpoints: readonly Endpoint[]): Promise<Result | undefined> =>
      new Promise((resolve, reject) => {
        rest.signal.addEventListener("abort", () => reject(rest.signal.reason), { once: true });
        let outstanding = endpoints.length;
        const settle = (endpoint: Endpoint, said: string): void => {
          statements.set(endpoint, { endpoint: endpoint.name, said });
          outstanding -= 1;
          const result = done();
          if (result !== undefined || outstanding === 0) resolve(result);
        };
        for (const endpoint of endpoints) {
          ask(endpoint, rest.signal).then(
            (said) => settle(endpoint, said),
            (error: unknown) => {
              errors.push(error);
              settle(endpoint, describeError(error));
            },
          );
        }
        if (outstanding === 0) resolve(undefined);
      });
    try {
      const first = pool.candidates(quorum);
      let result = await round(first);
      if (result === undefined) result = await round(pool.endpoints.filter((endpoint) => !first.includes(endpoint)));
      if (result !== undefined) return result;
    } finally {
      unlink();
      rest.abort(new Error("cancelled because the other endpoints reached a quorum"));
    }
    const code = disagree()
      ? "ENDPOINT_DISAGREEMENT"
      : (codeAmong(errors, ["TRUST_EXPIRED", "HEADER_HASH_MISMATCH", ...MISMATCHES]) ?? "ENDPOINT_UNAVAILABLE");
    const said = [...statements.values()];
    throw new RelayerError(
      code,
      `fewer than ${quorum} of ${pool.endpoints.length} endpoints agree on ${subject}: ` +
        said.map((statement) => `${statement.endpoint} said ${statement.said}`).join("; "),
      { retriable: true, alert: code !== "ENDPOINT_UNAVAILABLE", context: { chainId, statements: said } },
    );
  }
}

/** Combines the errors of all endpoints into one. */
export function endpointsFailed(
  error: unknown,
  chainId: bigint,
  code: RelayerErrorCode,
  subject: string,
  worse: readonly RelayerErrorCode[] = [],
): unknown {
  if (!(error instanceof NoResponseError)) return error;
  const causes = error.errors.map(({ cause }) => cause);
  const unavailable = causes.every((cause) => cause instanceof RelayerError && cause.code === "ENDPOINT_UNAVAILABLE");
  const chosen = codeAmong(causes, [...worse, ...MISMATCHES]) ?? (unavailable ? "ENDPOINT_UNAVAILABLE" : code);
  const said = error.errors.map(({ message }) => message);
  return new RelayerError(chosen, `${subject}: ${said.join("; ")}`, {
    retriable: true,
    alert: chosen !== "ENDPOINT_UNAVAILABLE",
    context: { chainId, said },
    cause: error,
  });
}

function codeAmong(errors: readonly unknown[], codes: readonly RelayerErrorCode[]): RelayerErrorCode | undefined {
  return codes.find((code) => errors.some((error) => error instanceof RelayerError && error.code === code));
}
