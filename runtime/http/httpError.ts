import type { FastifyInstance, FastifyReply } from "fastify";
import type { z } from "zod";
import { RelayerError } from "../errors";

/** An error that the HTTP API sends to the client with the given status and code. */
export class HttpError extends Error {
  constructor(
    readonly status: number,
    readonly code: string,
    message: string,
    private readonly details: Readonly<Record<string, unknown>> = {},
  ) {
    super(message);
  }

  /** The JSON body of the response. */
  get body(): object {
    return { error: this.code, message: this.message, ...this.details };
  }
}

export const notFound = (code: string, message: string): HttpError => new HttpError(404, code, message);

export const rateLimited = (): HttpError =>
  new HttpError(429, "RATE_LIMITED", "You have sent too many requests. Try again later.");

export const isRateLimited = (error: unknown): boolean => error instanceof HttpError && error.code === "RATE_LIMITED";

/** The error for a request that needs a client token and has none. The SDK then obtains one and tries again. */
export const tokenRequired = (): HttpError =>
  new HttpError(401, "TOKEN_REQUIRED", "This request needs a client token. Get one from /tokens/challenge.");

/** The number of problems that a response lists, and the characters that it quotes for each. */
const MAX_PROBLEMS = 8;
const MAX_QUOTED = 100;

/**
 * Parses part of a request with a schema.
 * @throws An `HttpError` with status 400 that lists the invalid parameters.
 */
export function parseRequest<T extends z.ZodType>(schema: T, given: unknown): z.output<T> {
  const parsed = schema.safeParse(given, { reportInput: true });
  if (parsed.success) return parsed.data;
  const problems = parsed.error.issues.slice(0, MAX_PROBLEMS).map((issue) => {
    if (issue.code === "unrecognized_keys") return `${issue.keys.join(", ").slice(0, MAX_QUOTED)}: unknown parameter`;
    const isMissing = issue.code === "invalid_type" && issue.input === undefined;
    return `${issue.path.join(".").slice(0, MAX_QUOTED) || "the request"}: ${isMissing ? "is missing" : issue.message}`;
  });
  throw new HttpError(400, "BAD_REQUEST", problems.join("; "));
}

export function sendHttpError(reply: FastifyReply, error: HttpError): FastifyReply {
  return reply.status(error.status).send(error.body);
}

/** The subset of a logger that is needed to log failed requests. */
export interface ErrorLog {
  error(fields: { readonly error: unknown }, message: string): void;
}

/** Maximum nesting of a JSON request body. Serializing or validating thousands of levels would overflow the stack. */
const MAX_DEPTH = 32;

/** Returns true if arrays and plain objects are nested more than `levels` deep. It skips buffers and streams. */
function isDeeperThan(value: unknown, levels: number): boolean {
  if (typeof value !== "object" || value === null) return false;
  if (!Array.isArray(value) && Object.getPrototypeOf(value) !== Object.prototype) return false;
  return levels === 0 || Object.values(value).some((each) => isDeeperThan(each, levels - 1));
}

/** Returns the error for a request that failed because no RPC endpoint of a chain responded. */
export const rpcUnavailable = (): HttpError =>
  new HttpError(503, "RPC_UNAVAILABLE", "The chain's RPC endpoint is unavailable. Try again later.");

/**
 * Returns the response to an error that a route has thrown. An `HttpError` is sent as it is. Any other error is logged.
 * It results in a 503 response if the chain could not be read, and in a 500 response otherwise.
 */
export function httpErrorOf(error: unknown, log: ErrorLog | undefined): HttpError {
  if (error instanceof HttpError) return error;
  log?.error({ error }, "request failed");
  if (error instanceof RelayerError && error.code === "ENDPOINT_UNAVAILABLE") return rpcUnavailable();
  return new HttpError(500, "INTERNAL", "Internal server error. See the server's log for details.");
}

/**
 * Registers the error handler for all routes (see `httpErrorOf`). A malformed request gets a `BAD_REQUEST` error, as
 * does a deeply nested JSON body.
 */
export function registerErrorHandlers(app: FastifyInstance, log: ErrorLog): void {
  app.addHook("preValidation", ({ body }, _reply, done) => {
    if (!isDeeperThan(body, MAX_DEPTH)) return done();
    done(new HttpError(400, "BAD_REQUEST", `The JSON body is nested more than ${MAX_DEPTH} levels deep.`));
  });
  app.setErrorHandler((error, _request, reply) => {
    const status = (error as { readonly statusCode?: number }).statusCode;
    if (status !== undefined && status < 500) {
      return sendHttpError(reply, new HttpError(status, "BAD_REQUEST", (error as Error).message));
    }
    // A client that disconnects aborts its response stream, which is not a fault of this process.
    const hasLeft = reply.raw.destroyed && (error as Error).name === "AbortError";
    return sendHttpError(reply, httpErrorOf(error, hasLeft ? undefined : log));
  });
}
