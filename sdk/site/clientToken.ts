import { TOKENS_PATH, TOKEN_PARAMETER, type TokenChallenge, type TokenSolution } from "../../protocol/api/tokens";
import { TIMEOUT_MS, request, type Fetch } from "../transport/fetch";
import { solveChallenge } from "./solveChallenge";

// Every request and WebSocket to a site gets its client token from this module.

/** The part of a `Server` that determines how HTTP requests are sent and how a client token is obtained. */
export interface SiteClient {
  /** The site's origin, without a path or trailing slash, such as `https://play.example`. */
  readonly origin: string;
  /** The function that sends HTTP requests, usually the global `fetch`. */
  readonly fetcher: Fetch;
  /** Keeps the client token across restarts, such as a `KeyStore`. By default, the token is held only in memory. */
  readonly tokenStore?: {
    get(name: string): Promise<string | undefined>;
    put(name: string, value: string): Promise<void>;
  };
  /** Replaces the solver of the proof of work, for example with one that runs in a worker. */
  readonly solve?: (challenge: TokenChallenge) => Promise<TokenSolution>;
  /** Set to true to neither obtain nor send a client token. */
  readonly isAnonymous?: boolean;
}

/** One client's token at one site, and the purchase of its next token while that is in progress. */
interface Held {
  token?: string | undefined;
  purchase?: Promise<void> | undefined;
}

/** The error codes for which a request is repeated with another token. */
const TOKEN_ERROR = /"(TOKEN_REQUIRED|TOKEN_USED)"/;
/** The number of challenges to try. A site rejects a correct solution if the client's IP address has changed. */
const ATTEMPTS = 3;

/** The tokens of each `fetcher`, by origin. All `Server` objects that have both in common are one client. */
const clients = new WeakMap<Fetch, Record<string, Held>>();

function heldBy({ fetcher, origin }: SiteClient): Held {
  const byOrigin = clients.get(fetcher) ?? {};
  clients.set(fetcher, byOrigin);
  byOrigin[origin] ??= {};
  return byOrigin[origin];
}

const hasToken = (url: string): boolean => new RegExp(`[?&]${TOKEN_PARAMETER}=`).test(url);
const storedName = ({ origin }: SiteClient): string => `client-token:${origin}`;

async function buy({ origin, fetcher, solve = solveChallenge }: SiteClient): Promise<string> {
  for (let attempt = 1; ; attempt++) {
    let response = await request(fetcher, `${origin}${TOKENS_PATH}/challenge`, "GET");
    if (response.status === 200) {
      const challenge = JSON.parse(response.text) as TokenChallenge;
      const body = JSON.stringify({ challenge, solution: await solve(challenge) });
      response = await request(fetcher, origin + TOKENS_PATH, "POST", body);
    }
    if (response.status === 200) return (JSON.parse(response.text) as { readonly token: string }).token;
    if (response.status !== 400 || attempt === ATTEMPTS) throw new Error(response.text);
  }
}

/** Replaces a token that the site has rejected. Concurrent and late callers all get the same new token. */
async function renew(server: SiteClient, rejected: string | undefined): Promise<string | undefined> {
  const held = heldBy(server);
  if (held.token === rejected) {
    held.purchase ??= buy(server)
      .then((token) => {
        held.token = token;
        return server.tokenStore?.put(storedName(server), token);
      })
      .finally(() => {
        held.purchase = undefined;
      });
    await held.purchase;
  }
  return held.token;
}

/**
 * Sends a request to a site with the client's token, and repeats it if the site asks for another token. If no token can
 * be bought, the site's rejection is returned.
 *
 * @param send Sends the request with additional headers. `isRepeat` is true after a proof of work, which may have taken
 *   longer than the first attempt's timeout.
 * @param errorOf Returns the error code of a result, if it has one.
 */
export async function withToken<Result>(
  server: SiteClient,
  send: (headers: Record<string, string>, isRepeat: boolean) => Promise<Result>,
  errorOf: (result: Result) => string | undefined,
): Promise<Result> {
  if (server.isAnonymous) return send({}, false);
  const held = heldBy(server);
  const stored = held.token ?? (server.tokenStore && (await server.tokenStore.get(storedName(server))));
  held.token ??= stored;
  let token = held.token;
  for (let repeats = 0; ; repeats++) {
    const result = await send(token === undefined ? {} : { authorization: `Bearer ${token}` }, repeats > 0);
    const code = errorOf(result);
    // A token opens one account. The token for a further account is not shared, or another caller could use it first.
    const next =
      code === "TOKEN_REQUIRED" && repeats === 0
        ? renew(server, token)
        : code === "TOKEN_USED" && repeats < 2
          ? buy(server)
          : undefined;
    token = await next?.catch(() => undefined);
    if (token === undefined) return result;
  }
}

/**
 * Returns a `fetch` that adds the client's token to requests for the site's origin, and obtains a token when the site
 * asks for one. A request that already has a token, such as a seat token, is sent unchanged.
 */
export const fetcherOf =
  (server: SiteClient): Fetch =>
  async (url, init) => {
    const { origin, fetcher } = server;
    if (!url.startsWith(`${origin}/`) || "authorization" in init.headers || hasToken(url)) return fetcher(url, init);
    const send = async (headers: Record<string, string>, isRepeat: boolean) => {
      const signal = isRepeat ? AbortSignal.timeout(TIMEOUT_MS) : init.signal;
      const response = await fetcher(url, { ...init, signal, headers: { ...init.headers, ...headers } });
      if (response.status !== 401) return { response };
      const text = await response.text();
      return { response: { ok: false, status: 401, text: async () => text }, code: TOKEN_ERROR.exec(text)?.[1] };
    };
    return (await withToken(server, send, ({ code }) => code)).response;
  };

/**
 * Obtains a client token, unless the site accepts the token or cookie that the client already has. Call it before
 * opening a WebSocket that needs a token, because a script cannot see why a handshake failed. It never rejects, so that
 * a site without tokens keeps working.
 */
export async function ensureToken(server: SiteClient): Promise<void> {
  await request(fetcherOf(server), server.origin + TOKENS_PATH, "GET").catch(() => undefined);
}

/** Adds the client's token to the path of a WebSocket, unless the path already has a token. */
export function pathWithToken(server: SiteClient, path: string): string {
  const { token } = heldBy(server);
  if (token === undefined || server.isAnonymous || hasToken(path)) return path;
  return `${path}${path.includes("?") ? "&" : "?"}${TOKEN_PARAMETER}=${token}`;
}
