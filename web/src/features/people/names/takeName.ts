import { ZeroHash, hexlify, randomBytes } from "ethers";
import { COS_TOKEN } from "../../../../../protocol/abi/cosToken";
import { NAMES } from "../../../../../protocol/abi/names";
import type { NameRequest, SponsorNames } from "../../../../../protocol/api/siteNetwork";
import { nameCommitment, nameConsent } from "../../../../../protocol/apps/people/nameClaims";
import { labelsOf, nodeOf } from "../../../../../protocol/names";
import { shownName } from "../../../../../protocol/api/shownName";
import { ask, type ServerError } from "../../../../../sdk/site/server";
import { sleep } from "../../../../../sdk/sleep";
import { timeOf } from "../../../chain/chain";
import { UserFacingError, reworded, type Sentences } from "../../../ui/userFacingError";
import type { FreeNames } from "../../../chain/webApps";
import { holderOfName, parseName } from "./names";
import type { Site } from "../../../chain/site";
import { balanceOf, spend } from "../../../chain/spend";
import { requireFunds, transact, type ConnectedAccount } from "../../../chain/transact";
import { signTyped } from "../../../chain/wallet";
import { t } from "../../../ui/language";
import { exactText } from "../../../ui/text";
import { parseStored } from "../../../ui/storedJson";

const POLL_MS = 1_000;
const RETRY_MS = 3_000;
const OUTAGES = ["SERVER_UNAVAILABLE", "UPSTREAM_UNAVAILABLE", "SPONSOR_UNAVAILABLE", "BUSY"];
const MAX_POLLS = 120;
/**
 * How long a signed consent for a free name stays valid. Also the minimum remaining lifetime that a purchase commitment
 * needs in order to be reused.
 */
const MARGIN_SECONDS = 3_600n;

const TAKEN = t("This name is taken. Choose another.");
const REJECTIONS: Sentences = {
  NAME_TAKEN: TAKEN,
  HAS_NAME: t("You already have a name."),
  NO_DOMAIN: t("This site is not offering free names right now."),
  BAD_CONSENT: t("This site cannot verify your wallet’s signature. Buy a name instead."),
};

/** A name purchase in progress, with the secret of its commit-reveal commitment. */
interface Purchase {
  readonly label: string;
  readonly secret: string;
}

const namesOn = (site: Site) => site.contract("Names", NAMES, COS_TOKEN);
const keyOf = ({ site, address }: ConnectedAccount): string => `name-purchase:${site.network.id}:${address}`;

/** Returns the name purchase that this browser has started for an account but not completed, if any. */
export const begunPurchase = (user: ConnectedAccount): Purchase | undefined =>
  parseStored<Purchase | null>(user.store.getItem(keyOf(user)) ?? "null") ?? undefined;

/**
 * Returns a label's price in wei of COS. It queries a dummy label of the same length, so that the RPC provider does not
 * learn the real one.
 */
export const priceOf = (site: Site, label: string): Promise<bigint> =>
  site.constant(namesOn(site), "priceOf", "a".repeat(label.length));

/** Reads an account's primary name in ENS form. Returns an empty string if it has none. */
export const primaryOf = (site: Site, account: string): Promise<string> => namesOn(site).read("primaryOf", [account]);

async function until(isDone: () => Promise<boolean>, everyMs = POLL_MS): Promise<void> {
  for (let polls = 0; !(await isDone()); polls++) {
    if (polls === MAX_POLLS) {
      throw new UserFacingError("LATE", t("This is taking longer than usual. Check again in a few minutes."));
    }
    await sleep(everyMs);
  }
}

/**
 * Buys a name using commit-reveal: sends a commitment, waits until it is old enough, then pays and registers. The
 * secret is stored first, so calling this again resumes an interrupted purchase.
 * @param onWait Called while waiting for the commitment to reach its minimum age.
 */
export async function buyName(user: ConnectedAccount, label: string, onWait: () => void): Promise<void> {
  const { site, address, store } = user;
  const names = namesOn(site);
  const name = shownName(`${label}.cos`);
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
  await requireFunds({ token: site.cos, amount, held }, user.fund);

  const committedAt = (secret: string) => names.read("committedAt", [nameCommitment(label, address, secret)]);
  const begun = begunPurchase(user);
  const since = begun?.label === label ? await committedAt(begun.secret) : undefined;
  // Reuse the secret of a commitment that has not been mined yet.
  const isUsable = since === 0n || (since !== undefined && now + MARGIN_SECONDS < since + max);
  const secret = begun && isUsable ? begun.secret : hexlify(randomBytes(32));
  if (!isUsable || since === 0n) {
    store.setItem(keyOf(user), JSON.stringify({ label, secret }));
    const when = t("You pay {price} in a second transaction, ten seconds later.", {
      price: exactText(amount, site.cos),
    });
    const call = names.call("commit", [nameCommitment(label, address, secret)]);
    await transact(user, {
      label: t("Start registering {name}", { name }),
      call,
      terms: { amount: exactText(amount, site.cos), when },
    });
  }
  await until(async () => {
    const [at, time] = await Promise.all([committedAt(secret), timeOf(site.home)]);
    if (at !== 0n && time >= at + min) return true;
    onWait();
    return false;
  });
  await requireFree();
  const call = names.call("register", [label, address, secret]);
  await spend(user, { label: t("Buy {name}", { name }), call, token: site.cos, amount, terms: { arrives: name } });
  store.setItem(keyOf(user), "null");
}

/**
 * Claims a free name under the domain of the site's sponsor, which registers it for the user. The name becomes the
 * account's primary name.
 * @param name The name in ENS form.
 * @param onWait Called if the sponsor is unavailable, in which case the request is repeated.
 */
export async function takeFreeName(user: ConnectedAccount, name: string, onWait?: () => void): Promise<void> {
  const { site, address } = user;
  const deadline = Number((await timeOf(site.home)) + MARGIN_SECONDS);
  const typed = nameConsent(site.home.chainId, site.addressOf("Names"), nodeOf(name), deadline);
  const consent = await signTyped(user, site.home, typed);
  const nameRequest: NameRequest = { label: labelsOf(name)[0] as string, address, deadline, consent };
  const isAccepted = (): Promise<boolean> =>
    ask(site.server, "/sponsor/names", nameRequest).then(
      () => true,
      (error: ServerError) => {
        if (!OUTAGES.includes(error.code)) return reworded(REJECTIONS)(error);
        onWait?.();
        return false;
      },
    );
  // An attempt whose response was lost may have registered the name.
  await until(async () => (await holderOfName(site, name)) === address || isAccepted(), RETRY_MS);
  await until(async () => {
    const found = await holderOfName(site, name);
    if (found !== undefined && found !== address) throw new UserFacingError("NAME_TAKEN", TAKEN);
    return found === address;
  });
}

export const FREE_NAMES: FreeNames = {
  domainOf: async ({ server }) => (await ask<SponsorNames>(server, "/sponsor/names")).domain,
  nameOf(typed, domain) {
    const [label, ...rest] = labelsOf(parseName(typed));
    if (rest.length > 0) throw new UserFacingError("NOT_A_NAME", t("Use only a to z, digits and hyphens."));
    return `${label}.${domain}.cos`;
  },
  async requireFree(site, name) {
    if ((await holderOfName(site, name)) !== undefined) throw new UserFacingError("NAME_TAKEN", TAKEN);
  },
  claim: takeFreeName,
};

/** Sets the account's primary name, given in ENS form, or clears it if `name` is undefined. */
export async function showName(user: ConnectedAccount, name: string | undefined, label: string): Promise<void> {
  const call = namesOn(user.site).call("setPrimary", [name === undefined ? ZeroHash : nodeOf(name)]);
  await transact(user, { label, call, terms: { effect: name && shownName(name), amount: null } });
}
