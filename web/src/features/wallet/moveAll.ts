import type { WalletAsset } from "./assets";
import type { Found } from "../../chain/events";
import { amountText } from "../../ui/text";
import type { ConnectedAccount } from "../../chain/transact";
import { t } from "../../ui/language";

/**
 * Sends all of an account's assets on one chain, or on layer 2, to another account. Returns descriptions of whatever
 * could not be sent.
 *
 * The native token is sent last, and only if nothing else may have been left behind, because later transfers would need
 * it for gas.
 */
export async function moveAll(
  from: ConnectedAccount,
  to: string,
  { rows, isComplete }: Found<WalletAsset>,
): Promise<readonly string[]> {
  const left = isComplete ? [] : [t("any assets that could not be loaded")];
  const held = rows.filter(({ amount }) => amount > 0n);
  for (const each of [...held.filter(({ paysGas }) => !paysGas), ...held.filter(({ paysGas }) => paysGas)]) {
    const stays = each.free === 0n || (each.paysGas && left.length > 0);
    const moved = stays
      ? 0n
      : await each.send(from, to, "all").then(
          () => each.free,
          () => 0n,
        );
    if (moved < each.amount) {
      left.push(t("{amount} on {place}", { amount: amountText(each.amount - moved, each), place: each.place }));
    }
  }
  return left;
}
