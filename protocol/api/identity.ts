import { id } from "ethers";
import { recipientOf } from "../game/redirects";

/** Path of a site's OpenID issuer. */
export const IDENTITY_PATH = "/identity";
/** The path of the login portal, the page that serves as the OpenID issuer's authorization endpoint. */
export const PORTAL_PATH = "/login";
/** The path to which Google and Apple redirect a player after a login. */
export const RETURN_PATH = "/login/back";

/** The sign-in providers whose accounts a player can link to their own. */
export const PROVIDERS = ["google", "apple"] as const;
export type ProviderName = (typeof PROVIDERS)[number];

/**
 * The values of the OpenID `acr` claim. `key` means that the account's own key signed the login. `bound` means that the
 * player signed in with a linked Google or Apple account.
 */
export const ACR = { key: "key", bound: "bound" } as const;

/** The number of seconds for which a signed login message is valid. */
export const PROOF_SECONDS = 600;

/** The fields of a login message that the identity service chooses. */
export interface Challenge {
  readonly nonce: string;
  /** The time at which the challenge was issued, in Unix seconds. */
  readonly issuedAt: number;
}

/** The response to `POST /identity/challenge`. */
export interface Greeting extends Challenge {
  readonly providers: readonly ProviderName[];
  /** If the game's authorization request was rejected, the URL that redirects back to the game with the error. */
  readonly rejection?: string | undefined;
}

/** A signed `loginMessage`. */
export interface Proof extends Challenge {
  readonly address: string;
  readonly signature: string;
}

/** The result of a login at Google or Apple. Only the browser that started the login knows `flow`. */
export interface ProviderResponse {
  readonly provider: ProviderName;
  readonly flow: string;
  /** The parameters that the provider returned, form-encoded. */
  readonly response: string;
}

/** An entry of an account's audit log. */
export interface LogEntry {
  /** The time of the event, in Unix seconds. */
  readonly at: number;
  readonly event: "login" | "ended" | "bound" | "unbound";
  readonly game?: number;
  readonly origin?: string;
  /** The sign-in provider involved. It is absent for a login that the account's own key signed. */
  readonly provider?: ProviderName | undefined;
}

/** The response to `POST /identity/account`. Lists are sorted newest first. */
export interface AccountLogins {
  /** The logins whose tokens are still valid. */
  readonly logins: readonly { readonly id: string; readonly game: number; readonly at: number }[];
  readonly bindings: readonly ProviderName[];
  readonly log: readonly LogEntry[];
}

/**
 * Returns true if a game's authorization request, given as its query string, requires a login with the account's key
 * and does not accept a linked account.
 */
export function demandsKey(query: string): boolean {
  const wanted = new URLSearchParams(query).get("acr_values")?.split(" ") ?? [];
  return wanted.includes(ACR.key) && !wanted.includes(ACR.bound);
}

/**
 * Builds the Sign-In with Ethereum (ERC-4361) message that a player signs. The web app builds the message itself, so
 * that the server cannot choose what is signed.
 * @param query The query string of a game's authorization request. The message commits to all of it. If omitted, the
 * message is for the player's own account page.
 */
export function loginMessage(
  site: { readonly origin: string; readonly chainId: number },
  { address, nonce, issuedAt }: Omit<Proof, "signature">,
  query?: string,
): string {
  const asked = new URLSearchParams(query);
  const statement =
    query === undefined
      ? "Show and change my logins and bindings."
      : `Log in to game ${Number(asked.get("client_id"))} at ${recipientOf(`${asked.get("redirect_uri")}`)}.`;
  const time = (seconds: number): string => new Date(1_000 * seconds).toISOString();
  return [
    `${new URL(site.origin).host} wants you to sign in with your Ethereum account:`,
    address,
    "",
    statement,
    "",
    `URI: ${site.origin}${IDENTITY_PATH}`,
    "Version: 1",
    `Chain ID: ${site.chainId}`,
    `Nonce: ${nonce.replace(/[^0-9a-z]/g, "")}`,
    `Issued At: ${time(issuedAt)}`,
    `Expiration Time: ${time(issuedAt + PROOF_SECONDS)}`,
    ...(query === undefined ? [] : [`Request ID: ${id(query)}`]),
  ].join("\n");
}
