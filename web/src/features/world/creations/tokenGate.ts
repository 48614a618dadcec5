import type { Lock, Model } from "../../../../../protocol/apps/world/scene";
import { fetchFile } from "../../../../../sdk/files/fetchFile";
import { lockFile, unlockFile } from "../../../../../sdk/nostr/lock";
import { RelayError } from "../../../../../sdk/nostr/relayError";
import { relayInfo } from "../../../../../sdk/nostr/relayInfo";
import { joinRelay, type Visit } from "../../../../../sdk/nostr/visit";
import { requireAccount } from "../../../account/connectedAccount";
import { UserFacingError } from "../../../ui/userFacingError";
import type { ConnectedAccount } from "../../../chain/transact";
import { signTyped } from "../../../chain/wallet";
import { server } from "../../../chain/networkState";
import { t } from "../../../ui/language";
import { fileKey } from "../land/readScene";
import { asContentError } from "../models/contentError";
import { readCreation } from "./creations";
import type { World } from "../world";
import { assetsOf, buyCreation } from "../contracts";

/** Times that a key host is asked after a purchase, and the pause between two: its endpoint may be a block behind. */
const [ASKINGS, PAUSE_MS] = [8, 2_000];

const UNAVAILABLE = t("The key server is not responding. Try again later. You keep any ticket that you bought.");
const MESSAGES: Readonly<Partial<Record<RelayError["code"], string>>> = {
  NOT_HELD: t("The key server has not seen your ticket yet. Try again in a moment."),
  NOT_VOUCHED: t("The key server rejected your signature. Check this device’s clock."),
  BAD_LOCK: t("This model’s lock is invalid. Its creator needs to lock it again."),
};

function throwExplained(error: unknown): never {
  throw error instanceof RelayError ? new UserFacingError(error.code, MESSAGES[error.code] ?? UNAVAILABLE) : error;
}

/** Uses the page's visit, or one that nobody sees. */
async function withVisit<Result>(given: Visit | undefined, use: (visit: Visit) => Promise<Result>): Promise<Result> {
  const ignore = (): void => undefined;
  const visit = given ?? joinRelay(server.origin, { onNear: ignore, onChat: ignore, onState: ignore });
  return use(visit)
    .catch(throwExplained)
    .finally(() => given ?? visit.close());
}

/** Lets the holder sign for a visit's key, once. */
export const vouch = (visit: Visit, user: ConnectedAccount): Promise<void> =>
  visit.vouch(user.address, (data) => signTyped(user, user.site.home, data)).catch(throwExplained);

/** Encrypts a model for the holders of an item, with this site's key host. */
export async function lockWith(item: string, plain: Uint8Array): Promise<{ bytes: Uint8Array; lock: Lock }> {
  const lock = { item, keyServer: (await relayInfo(server.origin).catch(throwExplained)).keyServer };
  return { bytes: await lockFile(plain, lock), lock };
}

const download = (model: Model): Promise<Uint8Array> =>
  fetchFile({ origins: [server.origin] }, model).catch((error: unknown) => Promise.reject(asContentError(error)));

/**
 * Returns a model's GLB file, opened if it is locked. @param buy Gets the ticket. It is called only after the key host has
 * read the lock, and has said that nothing but this ticket is missing.
 */
export async function modelOf(
  given: Visit | undefined,
  model: Model,
  buy?: (user: ConnectedAccount) => Promise<void>,
): Promise<Uint8Array> {
  const [file, { lock }] = [await download(model), model];
  if (lock === undefined) return file;
  const user = await requireAccount();
  return withVisit(given, async (visit) => {
    await vouch(visit, user);
    for (let asked = 1; ; asked++) {
      try {
        return await unlockFile(file, await visit.keyOf(lock, file));
      } catch (error) {
        if (asked === ASKINGS || (error as RelayError).code !== "NOT_HELD") throw error;
        // The key host may not have seen an earlier purchase yet.
        if (
          asked === 1 &&
          buy &&
          (await assetsOf(user.site).read("balanceOf", [user.address, BigInt(lock.item)])) === 0n
        )
          await buy(user);
        else await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
      }
    }
  });
}

/** Opens the models that a ticket locks on the visitor's parcel, and buys the ticket if the account has none. */
export async function enter({ land, content, talk }: World, { item }: Lock): Promise<string> {
  const cell = land.here.value;
  const models = content.value?.locked?.filter(({ lock }) => lock?.item === item) ?? [];
  const buy = async (user: ConnectedAccount): Promise<void> =>
    buyCreation(user, BigInt(item), (await readCreation(user.site, item))?.creation.name ?? t("Ticket"));
  for (const model of models)
    if (!land.given.has(fileKey(model))) land.given.set(fileKey(model), await modelOf(talk.value?.visit, model, buy));
  land.reload(cell);
  return t("The door is open");
}
