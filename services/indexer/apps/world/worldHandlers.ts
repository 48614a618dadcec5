import { ZeroAddress } from "ethers";
import type { FilesAbi } from "../../../../protocol/abi/files";
import type { GameAssetsAbi } from "../../../../protocol/abi/gameAssets";
import type { WorldAbi } from "../../../../protocol/abi/world";
import { MAX_URI_CHARACTERS } from "../../../../protocol/apps/world/worldApi";
import { fileAt } from "../../../../protocol/files/cid";
import type { Changes } from "../../changes";
import { plus, type Entities } from "../../entities";
import { ALL, complaintId, creationId, parcelId } from "./entities";
import type { IndexedCreation } from "../../../../protocol/apps/world/worldApi";
import type { Handlers, Occurrence } from "../../handlers/handler";

const SERIAL_BITS = 128;

/** Updates a parcel's owner after an ERC-1155 transfer. Transfers of other items are ignored. */
function move(changes: Changes, id: string, value: string, to: string): void {
  // Skip zero-amount transfers, which anyone can make, and IDs without a serial number, which are not unique.
  if (value === "0" || BigInt.asUintN(SERIAL_BITS, BigInt(id)) === 0n) return;
  const holder = to === ZeroAddress ? undefined : to;
  changes.update("land", id, (at) => {
    if (at !== undefined) changes.update("parcel", parcelId(at.x, at.y), (parcel) => parcel && { ...parcel, holder });
    return at;
  });
}

type Definition = Pick<IndexedCreation, "uri" | "cap" | "bound">;
const definitions = new WeakMap<Changes, Map<string, Definition>>();

/** Returns the items that were defined in the range of blocks that `changes` belongs to, by item ID. */
function definitionsIn(changes: Changes): Map<string, Definition> {
  return definitions.getOrInsert(changes, new Map());
}

/** Handlers of `GameAssets`. */
export const ASSET_HANDLERS: Handlers<GameAssetsAbi> = {
  ItemDefined({ changes, args, text }) {
    const uri = text("uri").length > MAX_URI_CHARACTERS ? "" : text("uri");
    definitionsIn(changes).set(text("itemId"), { uri, cap: text("cap"), bound: args.bound === true });
  },
  TransferSingle: ({ changes, text }) => move(changes, text("id"), text("value"), text("to")),
  TransferBatch({ changes, args, text }) {
    const { ids, values } = args;
    for (const [at, id] of ids.entries()) move(changes, id, values[at] as string, text("to"));
  },
};

/** Handlers of `World`. */
export const WORLD_HANDLERS: Handlers<WorldAbi> = {
  ParcelClaimed({ changes, text, number }) {
    const x = number("x");
    const y = number("y");
    changes.set("parcel", parcelId(x, y), { x, y, id: text("id"), holder: text("holder") });
    changes.set("land", text("id"), { x, y });
  },
  ParcelBuilt({ changes, text, number }) {
    const scene = number("size") === 0 ? undefined : fileAt(text("digest"), number("size"));
    changes.update("parcel", parcelId(number("x"), number("y")), (parcel) => parcel && { ...parcel, scene });
  },
  CreationPriced({ changes, text }) {
    const id = text("itemId");
    const creator = text("creator");
    const price = text("price");
    // Publishing a creation defines its item in the same transaction.
    const defined = definitionsIn(changes).get(id);
    changes.update("creation", creationId(id), (creation) =>
      creation === undefined ? defined && { id, creator, price, sold: "0", ...defined } : { ...creation, price },
    );
    changes.set("published", `${creator}:${creationId(id)}`, true);
  },
  CreationBought({ changes, text }) {
    changes.update(
      "creation",
      creationId(text("itemId")),
      (creation) => creation && { ...creation, sold: plus(creation.sold, 1n) },
    );
  },
};

function close({ changes, number, place }: Occurrence<"complaintId">, how: Pick<Closed, "outcome" | "until">): void {
  const closed = { ...place, ...how };
  changes.update("complaint", complaintId(number("complaintId")), (open) => open && { ...open, closed });
}
type Closed = NonNullable<Entities["complaint"]["closed"]>;

/** Handlers of `Files`. */
export const FILES_HANDLERS: Handlers<FilesAbi> = {
  FilePinned({ changes, key, text, number }) {
    const account = text("account");
    const digest = text("digest");
    const size = number("size");
    const list = (at: string, file: Entities["listed"] | undefined): void => {
      for (const scope of [ALL, account]) changes.set("listed", `${scope}:${at}`, file);
    };
    changes.update("listing", `${account}:${digest}`, (before) => {
      if (before?.size === size) return before;
      if (before !== undefined) list(before.key, undefined);
      if (size === 0) return undefined;
      list(key, { account, ...fileAt(digest, size) });
      return { key, size };
    });
  },
  Complained({ changes, place, text, number }) {
    const id = number("complaintId");
    const subject = text("subject");
    const complaint = {
      id,
      subject,
      plaintiff: text("plaintiff"),
      reason: text("reason"),
      opened: place,
      responses: 0,
    };
    changes.set("complaint", complaintId(id), complaint);
    changes.set("accused", `${subject}:${complaintId(id)}`, true);
  },
  ComplaintResponded({ changes, key, place, text, number }) {
    const id = complaintId(number("complaintId"));
    changes.set("response", `${id}:${key}`, { ...place, account: text("account"), text: text("response") });
    changes.update("complaint", id, (open) => open && { ...open, responses: open.responses + 1 });
  },
  ComplaintRuled(event) {
    if (event.args.upheld !== true) return close(event, { outcome: "dismissed" });
    const until = event.number("until");
    close(event, { outcome: "upheld", until });
    event.changes.set("blocked", event.text("subject"), until > event.time ? until : undefined);
  },
  ComplaintExpired: (event) => close(event, { outcome: "expired" }),
};
