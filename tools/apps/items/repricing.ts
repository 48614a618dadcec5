import { solidityPacked } from "ethers";
import type { Deployment } from "../../../deploy/deployment";
import { ITEM_GAS } from "../../../protocol/apps/items/itemTransfer";
import { REMOTE_CHAIN } from "../../../test/support/scenes/deployment";
import type { BridgedItems } from "../../../typechain-types";
import { AMOUNT, COUNTERPART, type Bridge } from "../../repricing/checkBridges";
import { create, type GethChain } from "../../repricing/gethChain";

/** The first stackable item of the first game. */
const ITEM = (1n << 192n) | (1n << 128n);

/** Deploys the remote end of the item bridge for `npm run repricing`. */
export async function deployBridge(chain: GethChain, { gateway, accessManager }: Deployment): Promise<Bridge> {
  const items = await create<BridgedItems>(chain, "BridgedItems", accessManager, gateway, REMOTE_CHAIN, COUNTERPART);
  return {
    name: "BridgedItems",
    messageTo: (holder) => ({
      recipient: `${items.target}`,
      payload: solidityPacked(["address", "address", "uint256", "uint64"], [holder, holder, ITEM, AMOUNT]),
      gasLimit: ITEM_GAS,
      reclaimable: true,
    }),
    balanceOf: (holder) => items.balanceOf(holder, ITEM),
  };
}
