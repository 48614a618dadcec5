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

const TIMEOUT_MS = 10_000;
/** Statuses of a proxy whose upstream does not answer. */
const GATEWAY_ERRORS: readonly number[] = [502, 504];

/**
 * Sends one request; `body` is JSON or a form. Rejects if no answer comes within ten seconds, or only a proxy's error.
 * Call `fetch` only here: browsers reject it when it is called as a method, such as `this.fetcher(…)`.
 */
export async function request(
  fetcher: Fetch,
  url: string,
  method: "GET" | "POST",
  body?: string | URLSearchParams,
): Promise<FetchResponse> {
  const type = typeof body === "string" ? "application/json" : "application/x-www-form-urlencoded";
  const headers: Record<string, string> = body === undefined ? {} : { "content-type": type };
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  const response = await fetcher(url, { method, headers, signal, ...(body !== undefined && { body: `${body}` }) });
  const text = await response.text();
  if (GATEWAY_ERRORS.includes(response.status)) throw new Error(`a proxy returned HTTP ${response.status}: ${text}`);
  return { status: response.status, text };
}

/** Returns the first 200 characters of an answer, for error messages. */
export const excerpt = (text: string): string => text.slice(0, 200);
