import { nameFilter, type NamedEvent } from "../../../../protocol/api/indexedEvents";
import type { Page } from "../../../../protocol/api/indexerApi";
import { readAssetId } from "../../../../protocol/game/assetId";
import { ask, type Server } from "../../../../sdk/site/server";
import type { ExplorerExtension } from "../../chain/webApps";
import { t, untranslated } from "../../ui/language";
import type { EventSentences } from "../explorer/sentences";

/**
 * Returns a parcel's display name, based on the coordinates in its claim event, or undefined if the item is not a
 * parcel. Land is item number 1 of the world's game.
 */
async function itemName(server: Server, id: bigint): Promise<string | undefined> {
  const item = readAssetId(id);
  if (!item?.unique || item.number !== 1n) return undefined;
  const path = `/api/events?subject=item:${id}&${nameFilter("ParcelClaimed")}&limit=1`;
  const [claim] = (await ask<Page<NamedEvent<"ParcelClaimed">>>(server, path)).rows;
  return claim && t("Parcel {x}, {y}", claim.args);
}

export const EXPLORER: ExplorerExtension = {
  sentences: untranslated({
    ParcelClaimed: "{holder} claimed the parcel at {x}, {y}",
    ParcelBuilt: "{holder} built on the parcel at {x}, {y}",
    CreationPriced: "{creator} priced {itemId_item} at {price_cos}",
    CreationBought: "{buyer} bought {itemId_item} for {price_cos}",
    FilePinned: "{account} uploaded a file of {size_bytes}",
    "FilePinned:removal": "{account} removed a file",
    Complained: "{plaintiff} filed complaint {complaintId}",
    ComplaintResponded: "{account} responded to complaint {complaintId}",
    ComplaintRuled: "The arbiter ruled on complaint {complaintId}",
    ComplaintExpired: "Complaint {complaintId} expired without a ruling",
  } satisfies EventSentences),
  itemName,
};
