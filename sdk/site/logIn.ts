import { computeAddress, decodeBase64, encodeBase64, hexlify, sha256, toUtf8Bytes, toUtf8String } from "ethers";
import { ACR, IDENTITY_PATH, PORTAL_PATH } from "../../protocol/api/identity";
import type { ReadyNetwork } from "../../protocol/api/siteNetwork";
import { versionOf } from "../../protocol/storedVersion";
import { requireKnownVersion } from "../store/knownVersion";
import { request } from "../transport/fetch";
import { keyName, returning, type PlayerAccount, type KeyStore } from "./playerAccount";
import { ServerError, ask, type Server } from "./server";

/** The subset of the browser's `window` object that `logIn` uses. */
interface LoginWindow {
  readonly location: { readonly href: string; assign(url: string): void };
  readonly history: { replaceState(data: null, unused: string, url: string): void };
  readonly localStorage: {
    getItem(name: string): string | null;
    setItem(name: string, value: string): void;
    removeItem(name: string): void;
  };
}

/** Options of `logIn`. */
export interface LoginOptions {
  /**
   * The game's ID in `GameRegistry`. The `redirects` list in the game's manifest must contain the URL of the current
   * page, without its query and fragment.
   */
  readonly gameId: number;
  /**
   * The budget to request for the session key, in wei. It limits the sum of all wagers, and the player may approve
   * less. Defaults to 0, which allows free tables only.
   */
  readonly budget?: bigint;
  /** The player is sent to the portal again if the remaining budget is below this amount, in wei. Defaults to 0. */
  readonly stake?: bigint;
  /** Set to true to send the player to the portal even with a valid key, to get new tokens or to switch accounts. */
  readonly again?: boolean;
  /** An OpenID Connect nonce. The ID token includes it, so that the game's own server can check it. */
  readonly nonce?: string;
}

/** The result of a successful `logIn`. */
export interface Login {
  /** The signed-in player. The session key can only play this game, and only within its budget. */
  readonly player: PlayerAccount;
  /** The part of `localStorage` that belongs to this game and network. Pass it to `Table`. */
  readonly store: KeyStore;
  /**
   * OpenID Connect tokens for the game's own server, which must verify them. They are present only on the page load
   * that returns from the portal.
   */
  readonly tokens?: { readonly idToken: string; readonly accessToken: string };
}

/** A login in progress, which is stored while the player is away at the login portal. */
interface Pending {
  readonly state: string;
  readonly verifier: string;
  readonly secret: string;
}

/**
 * Logs a player in to a game that is hosted on its own origin. Call it on every page load. It works only in a browser.
 *
 * If this browser has no usable session key for the game, the function redirects to the site's login portal, where the
 * player authorizes one (OpenID Connect with PKCE). The portal redirects back to the page, and the next call completes
 * the login. The session key is stored in `localStorage`.
 *
 * @returns The login, or `undefined` if the browser is being redirected to the portal.
 * @throws `ServerError` with `LOGIN_DECLINED` if the player declined, `LOGIN_FAILED` if the portal's response could not
 *   be exchanged for tokens, or `KEY_NOT_GRANTED` if the account does not have the session key afterwards. Also throws
 *   the errors of `ask`.
 * @throws `SdkError` if the account cannot be read from the sequencer.
 * @example
 * ```ts
 * const server = { origin: "https://play.example", fetcher: fetch };
 * const login = await logIn(server, { gameId: 7 });
 * if (login !== undefined) console.log(`Signed in as ${login.player.address}`);
 * ```
 */
export async function logIn(server: Server, options: LoginOptions): Promise<Login | undefined> {
  const { gameId, budget = 0n, stake = 0n, nonce } = options;
  const window = globalThis as unknown as LoginWindow;
  const network = await ask<ReadyNetwork>(server, "/network");
  const store = storeIn(window, `cos-gamenet:${network.id}:${gameId}:`);
  const { origin, pathname, searchParams: response } = new URL(window.location.href);
  const client = { client_id: `${gameId}`, redirect_uri: origin + pathname };
  const pending = JSON.parse((await store.get("pending")) ?? "null") as Pending | null;
  requireKnownVersion("the pending login", versionOf(pending));

  if (pending !== null && response.get("state") === pending.state) {
    window.history.replaceState(null, "", client.redirect_uri);
    const { address, ...tokens } = await redeem(server, client, response, pending.verifier);
    await store.put(keyName(network, address), pending.secret);
    await store.put("player", address);
    await store.remove("pending");
    const player = await returning(server, network, address, store);
    if (player === undefined) throw new ServerError("KEY_NOT_GRANTED");
    return { player, store, tokens };
  }

  const storedAddress = await store.get("player");
  const player = storedAddress === undefined ? undefined : await returning(server, network, storedAddress, store);
  if (player !== undefined && player.budget >= stake && options.again !== true) return { player, store };
  // Reuse the current key, or that of a login interrupted after the grant, so that it keeps its slot and its seats.
  const secret = (player && (await store.get(keyName(network, player.address)))) ?? pending?.secret ?? random();
  const next: Pending = { state: random(), verifier: random(), secret };
  await store.put("pending", JSON.stringify(next));
  const challenge = encodeBase64(sha256(toUtf8Bytes(next.verifier)));
  const query = new URLSearchParams({
    ...client,
    response_type: "code",
    scope: "openid",
    state: next.state,
    acr_values: ACR.key,
    code_challenge: challenge.replaceAll("+", "-").replaceAll("/", "_").replace("=", ""),
    code_challenge_method: "S256",
    key: computeAddress(secret),
    budget: `${budget}`,
    ...(nonce && { nonce }),
  });
  window.location.assign(`${server.origin}${PORTAL_PATH}?${query}`);
  return undefined;
}

/**
 * Exchanges the portal's authorization code for tokens. The ID token comes directly from the issuer, so its signature
 * does not need to be verified here.
 */
async function redeem(server: Server, client: object, response: URLSearchParams, verifier: string) {
  const issuer = server.origin + IDENTITY_PATH;
  const code = response.get("code");
  if (response.get("error") === "access_denied") throw new ServerError("LOGIN_DECLINED");
  try {
    if (code === null || response.get("iss") !== issuer) {
      throw new Error(response.get("error_description") ?? "the login response has no authorization code");
    }
    const form = new URLSearchParams({ ...client, grant_type: "authorization_code", code, code_verifier: verifier });
    const { status, text } = await request(server.fetcher, `${issuer}/token`, "POST", form);
    if (status !== 200) throw new Error(text);
    const { id_token: idToken, access_token: accessToken } = JSON.parse(text) as Record<
      "id_token" | "access_token",
      string
    >;
    const claims = decodeBase64(`${idToken.split(".")[1]}`.replaceAll("-", "+").replaceAll("_", "/"));
    return { address: (JSON.parse(toUtf8String(claims)) as { readonly sub: string }).sub, idToken, accessToken };
  } catch (cause) {
    throw new ServerError("LOGIN_FAILED", { cause });
  }
}

const random = (): string => hexlify(crypto.getRandomValues(new Uint8Array(32)));

const storeIn = ({ localStorage }: LoginWindow, prefix: string): KeyStore => ({
  get: async (name) => localStorage.getItem(prefix + name) ?? undefined,
  put: async (name, value) => localStorage.setItem(prefix + name, value),
  remove: async (name) => localStorage.removeItem(prefix + name),
});
