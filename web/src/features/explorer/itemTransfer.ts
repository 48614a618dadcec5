import type { WholeMessage } from "../../../../protocol/api/indexerApi";
import { readyNetwork } from "../../chain/networkState";
import type { ItemTransferDecoder } from "../../chain/webApps";
import { loadExtensions } from "./extensions";

const decoders = loadExtensions((app) => app.itemTransferDecoder?.());

/** Returns the items that a message moves, if an application recognizes it as an item transfer. */
export function itemTransferOf(message: WholeMessage): ReturnType<ItemTransferDecoder> {
  const source = readyNetwork()?.onchain?.chains.find(({ chainId }) => chainId === message.source);
  return source && decoders().flatMap((decode) => decode(message, source) ?? [])[0];
}
