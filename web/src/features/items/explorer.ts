import type { ExplorerExtension } from "../../chain/webApps";
import { untranslated } from "../../ui/language";
import type { EventSentences } from "../explorer/sentences";

export const EXPLORER: ExplorerExtension = {
  sentences: untranslated({
    ItemSent: "{from} sent {amount} pieces of an item to {chainId_chain}",
    ItemReceived: "{amount} pieces of an item arrived from {chainId_chain} for {to}",
    ItemReclaimed: "{to} got back {amount} pieces of an item that did not cross",
    ItemChainLinked: "The bridge for items was linked to {chainId_chain}",
    ItemLimitRaised: "{capacity} pieces of an item may arrive from {chainId_chain} each day",
  } satisfies EventSentences),
};
