import { shorten } from "../../protocol/shorten";

/** The part of `fetch` that is used here. */
export type Fetch = (
  url: string,
  init: {
    readonly method: string;
    readonly headers: Record<string, string>;
    readonly body?: string;
    readonly signal: AbortSignal;
  },
) => Promise<{ readonly ok: boolean; readonly status: number; text(): Promise<string> }>;

export interface FetchResponse {
  readonly status: number;
  readonly text: string;
}

export const TIMEOUT_MS = 10_000;
/** The HTTP statuses that a proxy returns when its upstream server does not respond. */
const GATEWAY_ERRORS: readonly number[] = [502, 504];

/**
 * Sends an HTTP request whose `body` is either JSON text or a form. It rejects if there is no response within ten
 * seconds, or if a proxy returns 502 or 504.
 *
 * Always call `fetch` through this function, because browsers throw if `fetch` is called as a method, as in
 * `this.fetcher(…)`.
 */
export async function request(
  fetcher: Fetch,
  url: string,
  method: "GET" | "POST",
  body?: string | URLSearchParams,
  extra: Readonly<Record<string, string>> = {},
): Promise<FetchResponse> {
  const type = typeof body === "string" ? "application/json" : "application/x-www-form-urlencoded";
  const headers: Record<string, string> = body === undefined ? { ...extra } : { "content-type": type, ...extra };
  const timeout = new AbortController();
  const { signal } = timeout;
  // Unlike `AbortSignal.timeout`, this timer ends with the request, so a finished request causes no further work.
  const timer = setTimeout(() => timeout.abort(new DOMException("The request timed out.", "TimeoutError")), TIMEOUT_MS);
  try {
    const response = await fetcher(url, { method, headers, signal, ...(body !== undefined && { body: `${body}` }) });
    const text = await response.text();
    if (GATEWAY_ERRORS.includes(response.status)) throw new Error(`a proxy returned HTTP ${response.status}: ${text}`);
    return { status: response.status, text };
  } finally {
    clearTimeout(timer);
  }
}

/** Shortens a response body to 200 characters, for use in error messages. */
export const excerpt = (text: string): string => shorten(text, 200);
