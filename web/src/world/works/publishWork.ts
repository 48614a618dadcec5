import { decodeBase64 } from "ethers";
import { del, get, set } from "idb-keyval";
import { WORLD } from "../../../../protocol/abi/world";
import { fileIdOf } from "../../../../protocol/files/cid";
import { MOST_BYTES, jsonFile, type Work } from "../../../../protocol/world/scene";
import { LOCK_BYTES } from "../../../../sdk/relay/lock";
import { HolderError } from "../../chain/holderError";
import { transact, type Holder } from "../../chain/transact";
import { t } from "../../ui/language";
import { amountText, isSameAddress } from "../../ui/text";
import { worldOf } from "../deeds/contracts";
import { lockWith } from "../deeds/door";
import { upload } from "../deeds/upload";
import { UNPLACED, WEARABLE, type Limits } from "../models/readModels";

export interface NewWork extends Pick<Work, "kind" | "name" | "description"> {
  readonly model: Uint8Array | undefined;
  /** A PNG in a data URL. */
  readonly picture: string | undefined;
  readonly isLocked: boolean;
  readonly cap: bigint;
  readonly bound: boolean;
  readonly royaltyBps: number;
  readonly price: bigint;
}

/** The files of a work that the chain names, until a host has them. */
interface Unsent {
  readonly id: bigint;
  readonly files: readonly Uint8Array[];
}

export const limitsOf = (kind: Work["kind"]): Limits =>
  kind === "wearable" ? WEARABLE : { ...UNPLACED, BYTES: UNPLACED.BYTES - LOCK_BYTES };

const keyOf = ({ site, address }: Holder): string => `work ${site.network.id} ${address}`;
export const unsentOf = (holder: Holder): Promise<Unsent | undefined> =>
  get<Unsent>(keyOf(holder)).catch(() => undefined);

/** Uploads a published work's files, and then forgets them. */
export async function sendFiles(holder: Holder, { id, files }: Unsent): Promise<void> {
  await upload(files, { work: id });
  await del(keyOf(holder)).catch(() => undefined);
}

/** Publishes a work, and uploads its files. */
export async function publishWork(holder: Holder, given: NewWork): Promise<void> {
  const [{ site, address }, { kind, name, description, cap, bound, royaltyBps, price }] = [holder, given];
  const [world, terms] = [worldOf(site), [cap, bound, royaltyBps, price]];
  // A work that is its own ticket must name its id before it has one.
  const expected = await world.read("publish", ["", ...terms], address);
  const locked = given.isLocked && given.model ? await lockWith(`${expected}`, given.model) : undefined;
  const drawn = given.picture === undefined ? undefined : decodeBase64(given.picture.split(",")[1] ?? "");
  const [model, picture] = [
    locked?.bytes ?? given.model,
    drawn && drawn.length <= MOST_BYTES.picture ? drawn : undefined,
  ];
  const metadata = jsonFile({
    ...{ kind, name, description, ...(picture && { picture: fileIdOf(picture) }) },
    ...(model && { model: { ...fileIdOf(model), ...(locked && { lock: locked.lock }) } }),
  });
  const { hash } = await transact(holder, {
    label: t("Publish {name}", { name }),
    call: world.call("publish", [`ipfs://${fileIdOf(metadata).cid}`, ...terms]),
    terms: {
      when: t("Anybody can buy it for {price}. Only its price can change later.", {
        price: amountText(price, site.cos),
      }),
    },
  });
  const { logs } = await site.home.rpc<{ logs: { topics: string[]; address: string }[] }>(
    "eth_getTransactionReceipt",
    hash,
  );
  const priced = logs.find(
    (log) => isSameAddress(log.address, world.address) && log.topics[0] === WORLD.getEvent("WorkPriced")?.topicHash,
  );
  const id = BigInt(priced?.topics[1] ?? 0);
  // The holders of that other work would get the key. Without its files no page offers this one.
  if (locked && id !== expected)
    throw new HolderError(
      "OUTRUN",
      t("Somebody published at the same moment, so the lock would be wrong. Nothing was uploaded: publish it again."),
    );
  const unsent = { id, files: [metadata, model, picture].filter((each) => each !== undefined) };
  await set(keyOf(holder), unsent).catch(() => undefined);
  await sendFiles(holder, unsent);
}
