import { decodeBase64 } from "ethers";
import { get, update } from "idb-keyval";
import type { Page } from "../../../../../protocol/api/indexerApi";
import type { IndexedCreation } from "../../../../../protocol/apps/world/worldApi";
import { fileIdOf } from "../../../../../protocol/files/blocks";
import { MAX_BYTES, jsonFile, type UserCreation } from "../../../../../protocol/files/scene";
import { LOCK_BYTES } from "../../../../../sdk/nostr/lock";
import { ask } from "../../../../../sdk/site/server";
import { UserFacingError, mayHaveGone } from "../../../ui/userFacingError";
import { asReverted } from "../../../chain/reverted";
import { transact, type ConnectedAccount } from "../../../chain/transact";
import { t } from "../../../ui/language";
import { amountText, exactText } from "../../../ui/text";
import { assetsOf, worldOf } from "../contracts";
import { lockWith } from "./tokenGate";
import { upload } from "../upload";
import { UNPLACED, WEARABLE, type Limits } from "../models/readModels";
import { requireKnown } from "../../../ui/storedJson";

export interface NewCreation extends Pick<UserCreation, "kind" | "name" | "description"> {
  readonly model: Uint8Array | undefined;
  /** A PNG in a data URL. */
  readonly picture: string | undefined;
  readonly isLocked: boolean;
  readonly cap: bigint;
  readonly bound: boolean;
  readonly royaltyBps: number;
  readonly price: bigint;
}

/**
 * A creation's files, stored in this browser from before its publish transaction until a file server has received them.
 * The first entry of `files` is the metadata.
 */
interface Unsent {
  readonly name: string;
  /** The item ID that the creation will get, unless someone else publishes first. */
  readonly expected: bigint;
  readonly isLocked: boolean;
  readonly uri: string;
  readonly files: readonly Uint8Array[];
}

export const limitsOf = (kind: UserCreation["kind"]): Limits =>
  kind === "wearable" ? WEARABLE : { ...UNPLACED, BYTES: UNPLACED.BYTES - LOCK_BYTES };

const keyOf = ({ site, address }: ConnectedAccount): string => `work ${site.network.id} ${address}`;
export const unsentOf = async (user: ConnectedAccount): Promise<readonly Unsent[]> =>
  requireKnown(await get<readonly Unsent[]>(keyOf(user)).catch(() => undefined)) ?? [];

/** Stores a creation's files in this browser if `isSaved` is true, and removes them otherwise. */
export const keepFiles = (user: ConnectedAccount, creation: Unsent, isSaved: boolean): Promise<void> =>
  update<readonly Unsent[]>(keyOf(user), (all = []) => [
    ...all.filter(({ uri }) => uri !== creation.uri),
    ...(isSaved ? [creation] : []),
  ]).catch(() => undefined);

/** Looks up a published creation's item ID, uploads its files, and then removes them from this browser. */
export async function sendFiles(user: ConnectedAccount, creation: Unsent): Promise<void> {
  const { site, address } = user;
  const isIt = async (id: bigint): Promise<boolean> =>
    (await assetsOf(site).read("uri", [id]).catch(asReverted)) === creation.uri;
  let id = creation.expected;
  if (!(await isIt(id))) {
    const { rows } = await ask<Page<IndexedCreation>>(site.server, `/api/creations?creator=${address.toLowerCase()}`);
    const found = rows.find(({ uri }) => uri === creation.uri);
    if (found === undefined) {
      throw new UserFacingError("NOT_YET", t("The creation is not on-chain yet. Try again in a moment."));
    }
    id = BigInt(found.id);
  }
  // If another creation took the ID, its holders would get the decryption key. Skip the upload, so this one is never
  // listed.
  const isOutrun = creation.isLocked && id !== creation.expected;
  if (!isOutrun) await upload(creation.files, { creation: id });
  await keepFiles(user, creation, false);
  if (isOutrun) {
    throw new UserFacingError(
      "OUTRUN",
      t(
        "Someone else published at the same moment and took the ID that your file was locked to. Nothing was uploaded. Publish it again.",
      ),
    );
  }
}

/** Publishes a creation on-chain and uploads its files. */
export async function publishCreation(user: ConnectedAccount, given: NewCreation): Promise<void> {
  const { site, address } = user;
  const { kind, name, description, cap, bound, royaltyBps, price } = given;
  const world = worldOf(site);
  const terms = [cap, bound, royaltyBps, price] as const;
  // Simulate the call to predict the item ID, because a locked model must be encrypted for that ID before publishing.
  const expected = await world.read("publish", ["", ...terms], address);
  const locked = given.isLocked && given.model ? await lockWith(`${expected}`, given.model) : undefined;
  const drawn = given.picture === undefined ? undefined : decodeBase64(given.picture.split(",")[1] ?? "");
  const model = locked?.bytes ?? given.model;
  const picture = drawn && drawn.length <= MAX_BYTES.picture ? drawn : undefined;
  const metadata = jsonFile({
    kind,
    name,
    description,
    ...(picture && { picture: fileIdOf(picture) }),
    ...(model && { model: { ...fileIdOf(model), ...(locked && { lock: locked.lock }) } }),
  });
  const files = [metadata, model, picture].filter((each) => each !== undefined);
  const creation = { name, expected, isLocked: locked !== undefined, uri: `ipfs://${fileIdOf(metadata).cid}`, files };
  await keepFiles(user, creation, true);
  await transact(user, {
    label: t("Publish {name}", { name }),
    call: world.call("publish", [creation.uri, ...terms]),
    terms: {
      amount: exactText(price, site.cos),
      when: t("Anyone can buy it for {price}. Only the price can be changed later.", {
        price: amountText(price, site.cos),
      }),
    },
  }).catch(async (error: unknown) => {
    await keepFiles(user, creation, mayHaveGone(error) || !(error instanceof UserFacingError));
    throw error;
  });
  await sendFiles(user, creation);
}
