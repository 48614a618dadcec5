import type { RollupVaultAbi } from "../../protocol/abi/rollupVault";
import type { Args, FunctionName, Returned } from "../../protocol/contractAbi";

/** The vault holds fewer than 2^64 units of each item, including mint allowances. */
const MAX_ITEMS = 2n ** 64n - 1n;

/** Calls the view functions of `RollupVault`. */
export interface VaultReader {
  read<Name extends FunctionName<RollupVaultAbi>>(
    method: Name,
    args: Args<RollupVaultAbi, Name>,
  ): Promise<Returned<RollupVaultAbi, Name>>;
}

/** An amount of a listed asset in its smallest unit, or a number of units of the item with a token ID. */
export type PlannedDeposit =
  | { readonly asset: number; readonly amount: bigint }
  | { readonly item: bigint; readonly amount: bigint };

/** Says whether the vault's limits allow a deposit. */
export interface DepositCheck {
  /** The name of the error with which the vault would revert, or undefined if its limits allow the deposit. */
  readonly error: "DepositsAreStopped" | "DepositCapExceeded" | "DepositTooLarge" | undefined;
  /** The largest amount that the vault accepts now. It is 0 while deposits are stopped. */
  readonly room: bigint;
}

/**
 * Checks a deposit against the guardian's stop and the deposit cap. Call it before you ask for an approval or a
 * signature. All users share the cap, so another deposit can still take the room first.
 */
export async function checkDeposit(vault: VaultReader, deposit: PlannedDeposit): Promise<DepositCheck> {
  const isItem = "item" in deposit;
  const [isStopped, cap, held] = await Promise.all([
    vault.read("areDepositsStopped", []),
    isItem ? MAX_ITEMS : vault.read("depositCapOf", [deposit.asset]),
    isItem ? vault.read("heldItemsOf", [deposit.item]) : vault.read("heldOf", [deposit.asset]),
  ]);
  if (isStopped) return { error: "DepositsAreStopped", room: 0n };
  // A cap can be lowered below what the vault already holds.
  const room = cap > held ? cap - held : 0n;
  if (deposit.amount <= room) return { error: undefined, room };
  return { error: isItem ? "DepositTooLarge" : "DepositCapExceeded", room };
}
