import { ZeroAddress, toBeHex } from "ethers";
import type { BridgedItemsAbi } from "../../../../protocol/abi/bridgedItems";
import type { ItemLockboxAbi } from "../../../../protocol/abi/itemLockbox";
import { plus } from "../../entities";
import type { Handlers, Occurrence } from "../../handlers/handler";

function move({ changes, chainId, text }: Occurrence<"from" | "to">, id: string, value: bigint): void {
  for (const [holder, gain] of [
    [text("from"), -value],
    [text("to"), value],
  ] as const) {
    if (holder === ZeroAddress) continue;
    changes.update("bridged", `${holder}:${toBeHex(id, 32)}:${chainId}`, (known) => {
      const amount = plus(known?.amount, gain);
      return amount === "0" ? undefined : { chainId, id, amount };
    });
  }
}

/** Handlers of `ItemLockbox` and `BridgedItems`. */
export const ITEM_BRIDGE_HANDLERS: Handlers<ItemLockboxAbi | BridgedItemsAbi> = {
  ItemSent({ changes, text, key }) {
    const sent = { sendId: text("sendId"), to: text("to"), id: text("id"), amount: text("amount") };
    changes.set("sentItem", `${text("from")}:${key}`, sent);
  },
  ItemReclaimed: ({ changes, text, place }) =>
    changes.update("message", text("sendId"), (known) => ({ ...known, reclaimed: place })),
  TransferSingle: (event) => move(event, event.text("id"), BigInt(event.text("value"))),
  TransferBatch(event) {
    const { ids, values } = event.args;
    for (const [at, id] of ids.entries()) move(event, id, BigInt(values[at] as string));
  },
};
