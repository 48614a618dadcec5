import { REMOTE_CHAIN } from "../../../test/support/contracts/crosschain";
import { deployPaidItemLockbox } from "../../../test/support/contracts/items";
import type { AppBench } from "../../bench/apps";
import { gasOf, type GasReport } from "../../bench/receipts";

/** Measures the gas of transactions that lock an item and bridge it over a lane that charges fees. */
async function itemBridgeGas(): Promise<GasReport> {
  const { lockbox, bob, potion, hero, sword } = await deployPaidItemLockbox();
  const value = await lockbox.fee(REMOTE_CHAIN, 0);
  const send = (id: bigint) => gasOf(lockbox.send(REMOTE_CHAIN, bob, id, 1, 0, 0, { value }));
  return {
    itemSendFirstOfLane: await send(hero + 1n),
    itemSendUnique: await send(hero + 2n),
    itemSendStackable: await send(potion),
    // The gateway packs four message fees into one storage slot, so this transfer writes to a new slot.
    itemSendNewFeeWord: await send(hero + 3n),
    itemSendEquipment: await send(sword),
    itemSendAgain: await send(potion),
  };
}

export const BENCH: AppBench = { game: [itemBridgeGas] };
