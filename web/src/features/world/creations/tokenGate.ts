import type { Lock, Model } from "../../../../../protocol/files/scene";
import { fetchFile } from "../../../../../sdk/files/fetchFile";
import { lockFile, unlockFile } from "../../../../../sdk/nostr/lock";
import { RelayError } from "../../../../../sdk/nostr/relayError";
import { relayInfo } from "../../../../../sdk/nostr/relayInfo";
import { joinRelay, type Visit } from "../../../../../sdk/nostr/visit";
import { sleep } from "../../../../../sdk/sleep";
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

/** Maximum number of key requests. Right after a purchase, the key server's RPC node may be a block behind. */
const MAX_ATTEMPTS = 8;
/** The delay between key requests. */
const PAUSE_MS = 2_000;

const UNAVAILABLE = t("The key server is not responding. Try again later. You keep any ticket that you bought.");
const MESSAGES: Readonly<Partial<Record<RelayError["code"], string>>> = {
  NOT_HELD: t("The key server has not seen your ticket yet. Try again in a moment."),
  NOT_VOUCHED: t("The key server rejected your signature. Check this device’s clock."),
  BAD_LOCK: t("This model’s lock is invalid. Its creator needs to lock it again."),
};

function throwExplained(error: unknown): never {
  throw error instanceof RelayError ? new UserFacingError(error.code, MESSAGES[error.code] ?? UNAVAILABLE) : error;
}

/**
 * Runs `use` with the page's existing relay session. If there is none, opens a temporary session that other visitors
 * cannot see.
 */
async function withVisit<Result>(given: Visit | undefined, use: (visit: Visit) => Promise<Result>): Promise<Result> {
  const ignore = (): void => undefined;
  const visit = given ?? joinRelay(server.origin, { server, onNear: ignore, onChat: ignore, onState: ignore });
  return use(visit)
    .catch(throwExplained)
    .finally(() => given ?? visit.close());
}

/**
 * Prompts the connected account to sign a proof that a relay session's key belongs to it. This is needed only once per
 * session.
 */
export const vouch = (visit: Visit, user: ConnectedAccount): Promise<void> =>
  visit.vouch(user.address, (data) => signTyped(user, user.site.home, data)).catch(throwExplained);

/** Encrypts a model so that only holders of `item` can get its decryption key from this site's key server. */
export async function lockWith(item: string, plain: Uint8Array): Promise<{ bytes: Uint8Array; lock: Lock }> {
  const lock = { item, keyServer: (await relayInfo(server.origin).catch(throwExplained)).keyServer };
  return { bytes: await lockFile(plain, lock), lock };
}

const download = (model: Model): Promise<Uint8Array> =>
  fetchFile({ origins: [server.origin] }, model).catch((error: unknown) => Promise.reject(asContentError(error)));

/**
 * Downloads a model's GLB file, and decrypts it if it is locked.
 * @param buy Buys the ticket that unlocks the model. It is called only after the key server has validated the lock and
 * reported that the ticket is the only thing missing.
 */
export async function modelOf(
  given: Visit | undefined,
  model: Model,
  buy?: (user: ConnectedAccount) => Promise<void>,
): Promise<Uint8Array> {
  const file = await download(model);
  const { lock } = model;
  if (lock === undefined) return file;
  const user = await requireAccount();
  return withVisit(given, async (visit) => {
    await vouch(visit, user);
    for (let attempt = 1; ; attempt++) {
      try {
        return await unlockFile(file, await visit.keyOf(lock, file));
      } catch (error) {
        if (attempt === MAX_ATTEMPTS || (error as RelayError).code !== "NOT_HELD") throw error;
        // Check the on-chain balance, because the key server may not have seen an earlier purchase yet.
        if (
          attempt === 1 &&
          buy &&
          (await assetsOf(user.site).read("balanceOf", [user.address, BigInt(lock.item)])) === 0n
        ) {
          await buy(user);
        } else {
          await sleep(PAUSE_MS);
        }
      }
    }
  });
}

/**
 * Decrypts the models on the current parcel that are locked with a ticket, buying the ticket first if the account does
 * not hold one.
 */
export async function enter({ land, content, presence }: World, { item }: Lock): Promise<string> {
  const cell = land.here.value;
  const models = content.value?.locked?.filter(({ lock }) => lock?.item === item) ?? [];
  const buy = async (user: ConnectedAccount): Promise<void> =>
    buyCreation(user, BigInt(item), (await readCreation(user.site, item))?.creation.name ?? t("Ticket"));
  for (const model of models) {
    if (!land.given.has(fileKey(model))) {
      land.given.set(fileKey(model), await modelOf(presence.value?.visit, model, buy));
    }
  }
  land.reload(cell);
  return t("The door is open");
}
