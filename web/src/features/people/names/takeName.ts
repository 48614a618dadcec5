import { ZeroHash, hexlify, randomBytes } from "ethers";
import { COS_TOKEN } from "../../../../../protocol/abi/cosToken";
import { NAMES } from "../../../../../protocol/abi/names";
import type { NameRequest } from "../../../../../protocol/api/siteNetwork";
import { nameCommitment, nameConsent } from "../../../../../protocol/apps/people/nameClaims";
import { labelsOf, nodeOf } from "../../../../../protocol/apps/people/names";
import { shownName } from "../../../../../protocol/apps/people/shownName";
import { ask } from "../../../../../sdk/site/server";
import { timeOf } from "../../../chain/chain";
import { UserFacingError, reworded, type Sentences } from "../../../ui/userFacingError";
import { holderOfName } from "./names";
import type { Site } from "../../../chain/site";
import { balanceOf, spend } from "../../../chain/spend";
import { requireFunds, transact, type ConnectedAccount } from "../../../chain/transact";
import { signTyped } from "../../../chain/wallet";
import { t } from "../../../ui/language";
import { exactText } from "../../../ui/text";

const POLL_MS = 1_000;
const MAX_POLLS = 120;
/** Time for which a consent counts, and which a commitment must have left. */
const MARGIN_SECONDS = 3_600n;

const TAKEN = t("Somebody has this name. Choose another.");
const REJECTIONS: Sentences = {
  NAME_TAKEN: TAKEN,
  HAS_NAME: t("You already have a name."),
  NO_DOMAIN: t("This site is not offering free names right now."),
  BAD_CONSENT: t("This site cannot verify your wallet’s signature. Buy a name instead."),
};

/** A purchase from its commitment on. */
interface Purchase {
  readonly label: string;
  readonly secret: string;
}

const namesOn = (site: Site) => site.contract("Names", NAMES, COS_TOKEN);
const keyOf = ({ site, address }: ConnectedAccount): string => `name-purchase:${site.network.id}:${address}`;

/** Returns the purchase that this browser has begun for an account, and not finished. */
export const begunPurchase = (user: ConnectedAccount): Purchase | undefined =>
  (JSON.parse(user.store.getItem(keyOf(user)) ?? "null") as Purchase | null) ?? undefined;

/** Returns a label's price in wei of COS. It asks for another label of that length, so that no endpoint learns this one. */
export const priceOf = (site: Site, label: string): Promise<bigint> =>
  site.constant(namesOn(site), "priceOf", "a".repeat(label.length));

/** Reads the ENS form of the name that an account shows; empty for none. */
export const primaryOf = (site: Site, account: string): Promise<string> => namesOn(site).read("primaryOf", [account]);

async function until(isDone: () => Promise<boolean>): Promise<void> {
  for (let polls = 0; !(await isDone()); polls++) {
    if (polls === MAX_POLLS)
      throw new UserFacingError("LATE", t("This is taking longer than usual. Check again in a few minutes."));
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
}

/**
 * Buys a label: commits, waits, and pays. The secret is stored first, so that another call goes on where this one was.
 * @param onWait Called when the commitment is mined and too young.
 */
export async function buyName(user: ConnectedAccount, label: string, onWait: () => void): Promise<void> {
  const { site, address, store } = user;
  const [names, name] = [namesOn(site), shownName(`${label}.cos`)];
  const [amount, held, min, max, now] = await Promise.all([
    priceOf(site, label),
    balanceOf(site.cos, address),
    site.constant(names, "MIN_COMMITMENT_SECONDS"),
    site.constant(names, "MAX_COMMITMENT_SECONDS"),
    timeOf(site.home),
  ]);
  const requireFree = async (): Promise<void> => {
    if ((await holderOfName(site, `${label}.cos`)) !== undefined) throw new UserFacingError("NAME_TAKEN", TAKEN);
  };
  await requireFree();
  requireFunds(held, amount, site.cos, site.home.name);

  const committedAt = (secret: string) => names.read("committedAt", [nameCommitment(label, address, secret)]);
  const begun = begunPurchase(user);
  const since = begun?.label === label ? await committedAt(begun.secret) : undefined;
  // A commitment that is not mined yet keeps its secret.
  const isUsable = since === 0n || (since !== undefined && now + MARGIN_SECONDS < since + max);
  const secret = begun && isUsable ? begun.secret : hexlify(randomBytes(32));
  if (!isUsable || since === 0n) {
    store.setItem(keyOf(user), JSON.stringify({ label, secret }));
    const when = t("You pay {price} in a second transaction, ten seconds later.", {
      price: exactText(amount, site.cos),
    });
    const call = names.call("commit", [nameCommitment(label, address, secret)]);
    await transact(user, { label: t("Start registering {name}", { name }), call, terms: { when } });
  }
  await until(async () => {
    const [at, time] = await Promise.all([committedAt(secret), timeOf(site.home)]);
    return (at !== 0n && time >= at + min) || (onWait(), false);
  });
  await requireFree();
  const call = names.call("register", [label, address, secret]);
  await spend(user, { label: t("Buy {name}", { name }), call, token: site.cos, amount, terms: { arrives: name } });
  store.setItem(keyOf(user), "null");
}

/** Has the site's sponsor give an ENS form below its domain, which the account then shows. */
export async function takeFreeName(user: ConnectedAccount, name: string): Promise<void> {
  const { site, address } = user;
  const deadline = Number((await timeOf(site.home)) + MARGIN_SECONDS);
  const typed = nameConsent(site.home.chainId, site.addressOf("Names"), nodeOf(name), deadline);
  const consent = await signTyped(user, site.home, typed);
  const nameRequest: NameRequest = { label: labelsOf(name)[0] as string, address, deadline, consent };
  await ask(site.server, "/sponsor/names", nameRequest).catch(reworded(REJECTIONS));
  await until(async () => {
    const found = await holderOfName(site, name);
    if (found !== undefined && found !== address) throw new UserFacingError("NAME_TAKEN", TAKEN);
    return found === address;
  });
}

/** Chooses the ENS form that an account shows, or none. */
export async function showName(user: ConnectedAccount, name: string | undefined, label: string): Promise<void> {
  const call = namesOn(user.site).call("setPrimary", [name === undefined ? ZeroHash : nodeOf(name)]);
  await transact(user, { label, call });
}
