import type { ExplorerExtension } from "../../chain/webApps";
import { untranslated } from "../../ui/language";
import type { EventSentences } from "../explorer/sentences";

export const EXPLORER: ExplorerExtension = {
  sentences: untranslated({
    ItemSent: "{from} bridged {amount_items} to {chainId_chain}",
    ItemReceived: "{to} received {amount_items} from {chainId_chain}",
    ItemReclaimed: "{to} reclaimed {amount_items} from a failed bridge transfer",
    ItemChainLinked: "The item bridge was linked to {chainId_chain}",
    ItemLimitRaised: "The daily limit from {chainId_chain} was raised to {capacity_items}",
  } satisfies EventSentences),
};
