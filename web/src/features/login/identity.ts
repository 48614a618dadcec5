import { hashMessage, Signature } from "ethers";
import {
  IDENTITY_PATH,
  loginMessage,
  type Greeting,
  type Proof,
  type ProviderName,
} from "../../../../protocol/api/identity";
import { nobleSignatures } from "../../../../sdk/keys/nobleSignatures";
import { keyOwner, type Owner } from "../../../../sdk/site/playerAccount";
import { ask } from "../../../../sdk/site/server";
import { ownWords } from "../../account/owner";
import { remembered, type Remembered } from "../../account/remembered";
import { reworded } from "../../ui/userFacingError";
import type { ConnectedAccount } from "../../chain/transact";
import { prepareWallet, signText } from "../../chain/wallet";
import { server } from "../../chain/networkState";
import { t } from "../../ui/language";
import { l2Signer } from "../../chain/layer2";

export const PROVIDER_NAMES: Readonly<Record<ProviderName, string>> = { google: "Google", apple: "Apple" };

const SENTENCES: Readonly<Record<string, string>> = {
  IDENTITY_UNAVAILABLE: t("The login server is not responding. Try again in a moment."),
  BAD_PROOF: t("The signature has expired or is from another account. Try again."),
  REQUEST_REJECTED: t("This game’s login request is invalid. Contact its developer."),
  PROVIDER_REJECTED: t("The provider did not confirm your login. Start again."),
  NOT_BOUND: t("That account is not linked to a player. Link it from the Account page first."),
  ALREADY_BOUND: t("That account is already linked, or you have linked a different one. Unlink it first."),
  FOREIGN_KEY: t("This game requested a key that does not belong to it. No access was granted."),
  NO_FREE_SLOT: t("Your account already has the maximum of four keys. Revoke one below."),
};

/** Rethrows a known login error with a user-facing message. Other errors are rethrown unchanged. */
export const rethrow = reworded(SENTENCES);

export const askIdentity = <Value>(name: string, body: object): Promise<Value> =>
  ask<Value>(server, `${IDENTITY_PATH}/${name}`, body).catch(rethrow);

/**
 * Signs a login message, either for a game's request (`query`) or for access to the account's logins page. Also returns
 * an `Owner` that can sign without a second passkey prompt.
 */
export async function prove(
  user: ConnectedAccount,
  query?: string,
): Promise<{ readonly proof: Proof; readonly owner: Owner }> {
  const { address, site } = user;
  const account = remembered.value as Remembered;
  const secret = account.wallet === undefined ? await ownWords(account).unlock() : undefined;
  const { nonce, issuedAt } = await askIdentity<Greeting>("challenge", {});
  const fields = { address, nonce, issuedAt };
  const text = loginMessage({ origin: location.origin, chainId: site.network.chainId }, fields, query);
  if (secret !== undefined) {
    const signature = Signature.from(await nobleSignatures.keyOf(secret).sign(hashMessage(text))).serialized;
    return { proof: { ...fields, signature }, owner: keyOwner(address, async () => secret) };
  }
  await prepareWallet(user, site.home);
  const signature = await signText(user, text);
  return { proof: { ...fields, signature }, owner: { address, signer: () => l2Signer(user) } };
}

/**
 * A redirect to Google or Apple, either to log in to a game (`query`) or to link the provider's account to the address
 * that signed `proof`.
 */
export type Visit = { readonly provider: ProviderName } & ({ readonly query: string } | { readonly proof: Proof });

const VISIT = "provider-visit";

/**
 * Redirects the browser to a login provider. The flow is stored in sessionStorage, so only this tab can complete it.
 */
export async function visitProvider(visit: Visit): Promise<void> {
  const { url, flow } = await askIdentity<Record<"url" | "flow", string>>("provider", { provider: visit.provider });
  if (!/^https?:\/\//.test(url)) rethrow({ code: "PROVIDER_REJECTED" });
  sessionStorage.setItem(VISIT, JSON.stringify({ ...visit, flow }));
  location.assign(url);
}

/** Returns the provider flow that this tab started and removes it from storage, so it can be used only once. */
export function takeVisit(): (Visit & { readonly flow: string }) | null {
  const saved = sessionStorage.getItem(VISIT);
  sessionStorage.removeItem(VISIT);
  return JSON.parse(saved ?? "null") as (Visit & { readonly flow: string }) | null;
}

/**
 * Builds the URL that returns the player to the game: the request's `redirect_uri` plus the query parameters of
 * `response`. Only the parameters are taken from the response, so a server cannot choose the destination.
 */
export function wayBack(query: string, response: string): string {
  const url = new URL(`${new URLSearchParams(query).get("redirect_uri")}`);
  for (const [name, value] of new URL(response, location.href).searchParams) url.searchParams.set(name, value);
  return url.href;
}

/** Completes a login with either a signed proof or a provider's response, and redirects back to the game. */
export async function finishLogin(query: string, by: object): Promise<void> {
  const { redirect } = await askIdentity<{ readonly redirect: string }>("login", { query, ...by });
  location.replace(wayBack(query, redirect));
}
