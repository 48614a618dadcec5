import { getAddress, isAddress } from "ethers";
import { meansAddress } from "../../../protocol/apps/people/names";
import { shownName } from "../../../protocol/apps/people/shownName";
import { UserFacingError } from "../ui/userFacingError";
import { holderOfName, likenessOf, parseName } from "./names";
import type { Reviewer } from "../ui/review";
import type { Site } from "./site";
import type { ConnectedAccount } from "./transact";
import { isSameAddress } from "../ui/text";
import { t } from "../ui/language";

/** Parses a typed receiver. Refuses the zero address, tokens and this network's contracts, which would keep what they get. */
export function parseReceiver({ tokens, contracts, chains, network }: Site, text: string): string {
  const typed = text.trim();
  if (typed === "") throw new UserFacingError("NOT_AN_ADDRESS", t("Give a name or an address."));
  if (!typed.startsWith("0x") || !isAddress(typed)) {
    throw new UserFacingError("NOT_AN_ADDRESS", t("That is not an address, or it has a typing error. Copy it again."));
  }
  const known = [
    ...tokens.flatMap(({ address, exchange }) => [address, exchange]),
    ...chains.flatMap(({ gateway, optional = {} }) => [gateway, ...Object.values(optional)]),
    ...Object.values(contracts),
    network.rollup,
  ];
  if (known.some((address) => isSameAddress(address, typed))) {
    throw new UserFacingError("NOT_A_RECEIVER", t("That address is no person’s: what you send there would be lost."));
  }
  return getAddress(typed);
}

/** An account as somebody has typed it. */
export interface Account {
  /** With its checksum. */
  readonly address: string;
  /** ENS form of the name that was typed, if one was. */
  readonly name?: string;
}

/**
 * Resolves a typed address or name, by the home chain. Refuses what `parseReceiver` refuses. Throws UserFacingError.
 * @param shown The account that was shown for this text. Another holder is refused.
 */
export async function resolveAccount(site: Site, text: string, shown?: Account): Promise<Account> {
  if (text.trim() === "" || meansAddress(text.trim())) return { address: parseReceiver(site, text) };
  const name = parseName(text);
  const holder = await holderOfName(site, name);
  if (holder === undefined)
    throw new UserFacingError("UNKNOWN_NAME", t("Nobody has the name {name}.", { name: shownName(name) }));
  if (shown !== undefined && shown.address !== holder) throw nameMoved(shown);
  return { address: parseReceiver(site, holder), name };
}

const nameMoved = ({ name = "" }: Account): UserFacingError =>
  new UserFacingError(
    "NAME_MOVED",
    t("{name} has just changed hands. Nothing was signed: ask whom you mean before you go on.", {
      name: shownName(name),
    }),
  );

/** Returns a holder whose reviews show the receiver's name, and refuse it if it has changed hands when they are confirmed. */
export function payingTo(user: ConnectedAccount, account: Account): ConnectedAccount {
  const { address, name } = account;
  if (name === undefined) return user;
  const review: Reviewer = async (terms) => {
    const warning = [await likenessOf(user.site, name), terms.warning].filter(Boolean).join(" ");
    await user.review({ ...terms, name: shownName(name), ...(warning && { warning }) });
    if ((await holderOfName(user.site, name)) !== address) throw nameMoved(account);
  };
  return { ...user, review };
}

/** Resolves names and addresses to different addresses. Throws a UserFacingError that names the wrong entry. */
export async function resolveAddresses(site: Site, texts: readonly string[]): Promise<readonly string[]> {
  const resolve = (text: string) =>
    resolveAccount(site, text).catch((cause: unknown): never => {
      throw cause instanceof UserFacingError
        ? new UserFacingError(cause.code, `${text}: ${cause.message}`, { cause })
        : cause;
    });
  const accounts = await Promise.all([...new Set(texts)].map(resolve));
  return [...new Set(accounts.map(({ address }) => address))];
}
