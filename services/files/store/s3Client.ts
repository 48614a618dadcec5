import { createHash } from "node:crypto";
import { buffer } from "node:stream/consumers";
import { setTimeout as delay } from "node:timers/promises";
import { AwsClient } from "aws4fetch";
import { RelayerError, describeError } from "../../../runtime/errors";
import { REDIRECT_STATUSES } from "../../../runtime/http/fetchFor";
import { serverRequest } from "../../../runtime/http/httpRequest";
import { backoffMs } from "../../../sdk/backoff";

/** Time for a request, including its retries. */
const REQUEST_MS = 20_000;
const RETRIES = 3;
const FIRST_BACKOFF_MS = 50;

export interface S3Credentials {
  readonly region: string;
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
}

/** A complete response, which may come from a proxy instead of the store. */
export interface S3Reply {
  readonly status: number;
  readonly etag: string | null;
  readonly bytes: Buffer;
}

/** Sends a signed request. Throws STORE_UNAVAILABLE if no attempt gets a response. */
export type S3Client = (method: "GET" | "PUT" | "DELETE", url: string, body?: Uint8Array) => Promise<S3Reply>;

export const s3Failed = (problem: string, cause?: unknown): RelayerError =>
  new RelayerError("STORE_UNAVAILABLE", `files.s3 ${problem}`, { retriable: true, cause });

/**
 * Creates a client that retries after network errors and temporary statuses. All of its requests are idempotent. It
 * uses `aws4fetch` instead of the AWS SDK, because it needs only four kinds of request.
 *
 * The tests use a real bucket if `S3_URL`, `S3_KEY` and `S3_SECRET` are set. `S3_URL` must have the bucket in its path.
 */
export function s3Client(credentials: S3Credentials): S3Client {
  const signer = new AwsClient({ ...credentials, service: "s3" });
  return async (method, url, body) => {
    const signal = AbortSignal.timeout(REQUEST_MS);
    // The hash is signed, so the store rejects content that was changed in transit.
    const hash = createHash("sha256").update(body ?? "");
    const headers = { "x-amz-content-sha256": hash.digest("hex") };
    for (let attempt = 0; ; attempt++) {
      const isLast = attempt === RETRIES;
      try {
        const reply = await send(await signer.sign(url, { method, headers }), body, signal);
        if (isLast || (reply.status < 500 && reply.status !== 429)) return reply;
      } catch (error) {
        if (isLast || signal.aborted) throw s3Failed(`does not respond: ${describeError(error)}`, error);
      }
      await delay(backoffMs(attempt, { firstMs: FIRST_BACKOFF_MS, maxMs: Infinity }));
    }
  };
}

async function send(signed: Request, body: Uint8Array | undefined, signal: AbortSignal): Promise<S3Reply> {
  // Google Cloud Storage and Cloudflare change this header before the signature is checked, so it must not be signed.
  const headers = { ...Object.fromEntries(signed.headers), "accept-encoding": "identity" };
  const response = await serverRequest(new URL(signed.url), signal, { method: signed.method, headers, body });
  const bytes = await buffer(response.body);
  if (REDIRECT_STATUSES.includes(response.status)) throw new Error("unexpected redirect");
  return { status: response.status, etag: response.headers?.etag ?? null, bytes };
}
