import { cleanText } from "../../../protocol/input/text";
import { findLoss, knownLoss, type Loss, type Payment, type ReceiverChain } from "../../../sdk/receivers/receiverRule";
import { siteContracts } from "../../../sdk/receivers/siteContracts";
import { readerOf } from "./chain";
import { UserFacingError } from "../ui/userFacingError";
import type { Reviewer } from "../ui/review";
import { isGuestAddress } from "./guests";
import type { Site } from "./site";
import type { ConnectedAccount } from "./transact";
import { isSameAddress } from "../ui/text";
import { t } from "../ui/language";
import { nameServiceOn } from "./webApps";
import { looksLikeAddress, readAddress } from "../ui/typedAddress";

/**
 * Parses a receiver address that the user entered. It rejects the zero address, token contracts and this network's own
 * contracts, because funds sent to them would be lost.
 * @param payment Set it to accept the network's treasuries that can use such a payment.
 */
export function parseReceiver(site: Site, text: string, payment?: Payment): string {
  if (cleanText(text) === "") throw new UserFacingError("NOT_AN_ADDRESS", t("Enter a name or address."));
  const address = readAddress(text);
  refuse(knownLoss(address, { contracts: siteContracts(site, site.network.rollup), payment }));
  return address;
}

function refuse(loss: Loss | undefined): void {
  if (loss === undefined) return;
  throw new UserFacingError(
    "NOT_A_RECEIVER",
    loss.reason === "guest"
      ? t("That address is a guest’s, and cannot receive funds. Ask its player to sign up.")
      : t("That address cannot receive funds. Anything sent to it would be lost."),
  );
}

/** An account that the user entered, as an address or a name. */
export interface Account {
  /** The checksummed address. */
  readonly address: string;
  /** The name in ENS form, if the user entered a name. */
  readonly name?: string;
}

/**
 * Resolves an entered address or name to an account. Names are resolved on the home chain.
 * @param shown The account that was previously shown for this text.
 * @param own The user's own address. The sequencer is not asked about it, so that it cannot block a withdrawal.
 * @throws UserFacingError if `parseReceiver` or `inspectReceiver` rejects the address, if the name is unknown, or if
 * it no longer belongs to `shown`.
 */
export async function resolveAccount(site: Site, text: string, shown?: Account, own?: string): Promise<Account> {
  const account = await lookUp(site, text, shown);
  if (!isSameAddress(own, account.address)) await inspectReceiver(site, account.address);
  return account;
}

/**
 * Throws UserFacingError `NOT_A_RECEIVER` if the home chain shows that an address is a token, or the sequencer that it is
 * a guest's. An address that cannot be looked up is accepted, because it may be meant for layer 2 or another chain.
 */
export async function inspectReceiver({ server, home }: Site, address: string): Promise<void> {
  const chain: ReceiverChain = {
    ...readerOf(home),
    getCode: (account) => home.rpc("eth_getCode", account, "latest"),
    getTransactionCount: async (account) => Number(await home.rpc("eth_getTransactionCount", account, "latest")),
  };
  const isGuest = (account: string): Promise<boolean> => isGuestAddress(server, account);
  refuse(await findLoss(address, { chain, isGuest }).catch(() => undefined));
}

async function lookUp(site: Site, text: string, shown: Account | undefined): Promise<Account> {
  const names = nameServiceOn(site.home);
  // An address needs no resolver, so paying one never depends on loading more code.
  if (names === undefined || cleanText(text) === "" || looksLikeAddress(text)) {
    return { address: parseReceiver(site, text) };
  }
  const resolver = await names.loadResolver();
  const name = resolver.parse(text);
  if (name === undefined) return { address: parseReceiver(site, text) };
  const holder = await resolver.ownerOf(site, name);
  if (holder === undefined) {
    throw new UserFacingError("UNKNOWN_NAME", t("The name {name} is not registered.", { name: names.format(name) }));
  }
  if (shown !== undefined && shown.address !== holder) throw nameMoved(names.format(name));
  return { address: parseReceiver(site, holder), name };
}

const nameMoved = (name: string): UserFacingError =>
  new UserFacingError(
    "NAME_MOVED",
    t("{name} has just changed owner, so nothing was signed. Check with the recipient before you continue.", { name }),
  );

/**
 * Returns a copy of the connected account whose transaction reviews show the receiver's name. After the user confirms,
 * it resolves the name again and throws `NAME_MOVED` if its owner has changed.
 */
export function payingTo(user: ConnectedAccount, account: Account): ConnectedAccount {
  const { address, name } = account;
  const names = nameServiceOn(user.site.home);
  if (name === undefined || names === undefined) return user;
  const review: Reviewer = async (terms) => {
    const resolver = await names.loadResolver();
    const warning = [await resolver.warningFor(user.site, name), terms.warning].filter(Boolean).join(" ");
    await user.review({ ...terms, name: names.format(name), to: terms.to ?? address, ...(warning && { warning }) });
    if ((await resolver.ownerOf(user.site, name)) !== address) throw nameMoved(names.format(name));
  };
  return { ...user, review };
}

/**
 * Resolves a list of names and addresses to a list of unique addresses.
 * @throws UserFacingError whose message identifies the invalid entry.
 */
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
