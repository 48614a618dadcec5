import type { ExplorerExtension } from "../../chain/webApps";
import { untranslated } from "../../ui/language";
import type { EventSentences } from "../explorer/sentences";

export const EXPLORER: ExplorerExtension = {
  sentences: untranslated({
    ParcelClaimed: "{holder} claimed the parcel at {x}, {y}",
    ParcelBuilt: "{holder} built on the parcel at {x}, {y}",
    CreationPriced: "{creator} priced a work at {price_cos}",
    CreationBought: "{buyer} bought a work for {price_cos}",
    FilePinned: "{account} listed or dropped a file",
    Complained: "{plaintiff} opened complaint {complaintId}",
    ComplaintResponded: "{account} answered complaint {complaintId}",
    ComplaintRuled: "The arbiter ruled on complaint {complaintId}",
    ComplaintExpired: "Complaint {complaintId} lapsed without a ruling",
  } satisfies EventSentences),
};
