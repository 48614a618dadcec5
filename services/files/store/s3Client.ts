import { createHash } from "node:crypto";
import { setTimeout as delay } from "node:timers/promises";
import { AwsClient } from "aws4fetch";
import { RelayerError, describeError } from "../../../runtime/errors";
import { backoffMs } from "../../../sdk/backoff";
import { limitConnectionReuse } from "../../../sdk/transport/connectionReuse";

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

/** Creates a client that retries after network errors and temporary statuses. All of its requests are idempotent. */
export function s3Client(credentials: S3Credentials): S3Client {
  limitConnectionReuse();
  const signer = new AwsClient({ ...credentials, service: "s3" });
  return async (method, url, body) => {
    const signal = AbortSignal.timeout(REQUEST_MS);
    // The hash is signed, so the store rejects content that was changed in transit.
    const hash = createHash("sha256").update(body ?? "");
    const headers = { "x-amz-content-sha256": hash.digest("hex") };
    const init = { method, headers, body: (body ?? null) as Uint8Array<ArrayBuffer> | null };
    for (let attempt = 0; ; attempt++) {
      const isLast = attempt === RETRIES;
      try {
        const reply = await send(await signer.sign(url, init), signal);
        if (isLast || (reply.status < 500 && reply.status !== 429)) return reply;
      } catch (error) {
        if (isLast || signal.aborted) throw s3Failed(`does not respond: ${describeError(error)}`, error);
      }
      await delay(backoffMs(attempt, { firstMs: FIRST_BACKOFF_MS, maxMs: Infinity }));
    }
  };
}

async function send(signed: Request, signal: AbortSignal): Promise<S3Reply> {
  // Google Cloud Storage and Cloudflare change this header before the signature is checked, so it must not be signed.
  signed.headers.set("accept-encoding", "identity");
  const response = await fetch(signed, { signal, redirect: "error" });
  const bytes = Buffer.from(await response.arrayBuffer());
  return { status: response.status, etag: response.headers.get("etag"), bytes };
}
