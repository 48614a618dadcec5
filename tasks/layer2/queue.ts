import { formatEther } from "ethers";
import { ROLLUP } from "../../protocol/abi/rollup";
import type { RollupContracts } from "../../deploy/deploymentFile/deployedContracts";
import { PRICE_MARGIN } from "../../protocol/layer2/l1QueueFee";
import type { Session } from "../session";
import { submit, eventIn, type Call } from "../transactions/submit";
import { ROLLUP_VAULT } from "../../protocol/abi/rollupVault";
import { ContractClient } from "../../sdk/chain/contractClient";
import { checkDeposit, type DepositCheck } from "../../sdk/layer2/checkDeposit";
import { onLayer2 } from "./onLayer2";
import { poll } from "../waitFor";

/**
 * A call that adds an entry to the L1 queue. Its `value` includes a margin above the current fee (`price`), and the
 * excess is refunded.
 */
export interface EntryCall extends Call {
  readonly price: bigint;
}

/**
 * Builds a vault call that adds an L1 queue entry, with a `value` that covers the queue fee.
 * @param amount The BNB that the call deposits, in wei.
 */
export async function vaultCall({ rollup, vault }: RollupContracts, data: string, amount = 0n): Promise<EntryCall> {
  const price = await rollup.depositPrice();
  return { to: await vault.getAddress(), data, value: amount + PRICE_MARGIN * price, price };
}

/** Checks a deposit of a listed asset against the guardian's stop and the asset's deposit cap. */
export async function checkAssetDeposit(
  session: Session,
  { vault }: RollupContracts,
  asset: number,
  amount: bigint,
): Promise<DepositCheck> {
  const reader = new ContractClient(await vault.getAddress(), ROLLUP_VAULT, session.provider);
  return onLayer2(() => checkDeposit(reader, { asset, amount }));
}

/** Sends a call that adds an entry to the L1 queue, and returns the entry's number. */
export async function enqueue(
  session: Session,
  { rollup }: RollupContracts,
  what: string,
  { price, ...call }: EntryCall,
): Promise<bigint> {
  const receipt = await submit(session, `${what}; the L1 queue fee is ${formatEther(price)} BNB`, call);
  const entry = eventIn(receipt, rollup, ROLLUP, "L1QueueEntryAdded").number;
  session.say(`  added to the L1 queue as entry ${entry}`);
  return entry;
}

/**
 * Waits up to `seconds` for the sequencer to execute an L1 queue entry. Returns false on timeout. The entry is paid
 * for, so an error of the sequencer does not end the wait.
 */
export async function arrival(
  session: Session,
  sequencer: { info(): Promise<{ readonly pending: { readonly queue: bigint } }> },
  entry: bigint,
  seconds: number,
): Promise<boolean> {
  const isExecuted = async (): Promise<boolean> => {
    const info = await sequencer.info().catch(() => undefined);
    return info !== undefined && info.pending.queue > entry;
  };
  return session.waitFor(`layer 2 to process entry ${entry}`, poll(isExecuted, seconds));
}
