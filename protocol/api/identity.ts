import { id } from "ethers";

/** Path of a site's OpenID issuer. */
export const IDENTITY_PATH = "/identity";
/** Path of the portal: the page that is the issuer's authorization endpoint. */
export const PORTAL_PATH = "/login";
/** Path to which Google and Apple send a player back. */
export const RETURN_PATH = "/login/back";

/** Providers whose accounts a player can bind. */
export const PROVIDERS = ["google", "apple"] as const;
export type ProviderName = (typeof PROVIDERS)[number];

/** Values of `acr`: the account's key has signed this login, or a bound account has vouched for it. */
export const ACR = { key: "key", bound: "bound" } as const;

/** Time for which a signature is accepted. */
export const PROOF_SECONDS = 600;

/** The service's part of a message to sign. */
export interface Challenge {
  readonly nonce: string;
  /** Unix seconds. */
  readonly issuedAt: number;
}

/** The answer to `POST /identity/challenge`. */
export interface Greeting extends Challenge {
  readonly providers: readonly ProviderName[];
  /** The game's redirect with an error, if its request is refused. */
  readonly rejection?: string | undefined;
}

/** A signed `loginMessage`. */
export interface Proof extends Challenge {
  readonly address: string;
  readonly signature: string;
}

/** A login at a provider. Only the browser that began it has `flow`. */
export interface ProviderResponse {
  readonly provider: ProviderName;
  readonly flow: string;
  /** The provider's parameters, form-encoded. */
  readonly response: string;
}

/** An entry of an account's audit log. */
export interface LogEntry {
  /** Unix seconds. */
  readonly at: number;
  readonly event: "login" | "ended" | "bound" | "unbound";
  readonly game?: number;
  readonly origin?: string;
  /** Absent from a login by the account's key. */
  readonly provider?: ProviderName | undefined;
}

/** The answer to `POST /identity/account`. Lists begin with the newest. */
export interface AccountLogins {
  /** Logins whose tokens still work. */
  readonly logins: readonly { readonly id: string; readonly game: number; readonly at: number }[];
  readonly bindings: readonly ProviderName[];
  readonly log: readonly LogEntry[];
}

/** True if a game's request, given as its query, accepts no bound account. */
export function demandsKey(query: string): boolean {
  const wanted = new URLSearchParams(query).get("acr_values")?.split(" ") ?? [];
  return wanted.includes(ACR.key) && !wanted.includes(ACR.bound);
}

/**
 * Builds the text that a player signs (ERC-4361). The page builds it too, so no server chooses what is signed.
 * @param query A game's request, which the text binds whole. Absent: the text is for the account's own page.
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
      : `Log in to game ${Number(asked.get("client_id"))} at ${new URL(`${asked.get("redirect_uri")}`).origin}.`;
  const time = (seconds: number): string => new Date(1_000 * seconds).toISOString();
  return [
    ...[`${new URL(site.origin).host} wants you to sign in with your Ethereum account:`, address, "", statement, ""],
    ...[`URI: ${site.origin}${IDENTITY_PATH}`, "Version: 1", `Chain ID: ${site.chainId}`],
    `Nonce: ${nonce.replace(/[^0-9a-z]/g, "")}`,
    ...[`Issued At: ${time(issuedAt)}`, `Expiration Time: ${time(issuedAt + PROOF_SECONDS)}`],
    ...(query === undefined ? [] : [`Request ID: ${id(query)}`]),
  ].join("\n");
}
