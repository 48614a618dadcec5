import type { Provider, TransactionReceipt } from "ethers";
import { ITEM_LOCKBOX } from "../../../protocol/abi/itemLockbox";
import { fieldsOf } from "../../../protocol/contractAbi";
import { connect } from "../../../deploy/contracts";
import type { ItemLockbox } from "../../../typechain-types/contracts/apps/items/ItemLockbox";
import { loadDeployed } from "../../openDeployment";
import { networkOf, onOtherChain } from "../../otherChain";
import { parseWhole } from "../../parseValues";
import type { Session } from "../../session";
import { missingApplication } from "../../missingApplication";
import { TaskError } from "../../taskError";

export const TARGET_HELP =
  "The other chain, which is checked before sending: a configured network's name or an RPC URL";

/**
 * Connects to this chain's item bridge contract: `ItemLockbox` on the home chain, or `BridgedItems` on a remote chain.
 * Both implement `IItemBridge`, so the lockbox's ABI is used for either.
 */
export async function openBridge(session: Session, only?: "at home") {
  const deploymentFile = await loadDeployed(session);
  const { ItemLockbox, BridgedItems } = deploymentFile.contracts;
  const address = (ItemLockbox ?? BridgedItems)?.address;
  if (address === undefined) {
    throw missingApplication(session, "items");
  }
  if (only && ItemLockbox === undefined) {
    throw new TaskError(`Run this command on the home chain, not on ${session.network}.`);
  }
  return { deploymentFile, address, end: await connect("ItemLockbox", address, session.provider, session.artifacts) };
}

/**
 * Runs `action` with a provider for the chain given by `--target`, which defaults to the configured network with ID
 * `chainId`. A resumed run gets the earlier result, because a transfer that has arrived may no longer pass its own checks.
 */
export function onTarget<Result>(
  session: Session,
  chainId: bigint,
  target: string | undefined,
  action: (provider: Provider) => Promise<Result>,
): Promise<Result> {
  const named = target ?? networkOf(session, chainId);
  if (named === undefined) {
    throw new TaskError(`No configured network has chain ID ${chainId}. Pass an RPC URL as --target.`);
  }
  return session.remember(`chain ${chainId}`, () => onOtherChain(session, { key: "target", named, chainId }, action));
}

export function parseItemAmount(key: string, value: string): bigint {
  const amount = parseWhole(key, value);
  if (amount >> 64n !== 0n) throw new TaskError(`--${key} ${value}: the bridge only supports quantities below 2^64.`);
  return amount;
}

/**
 * Returns the bridge transfers that a transaction sent through the given bridge contract, from its `ItemSent` events.
 */
export function sentIn({ logs }: TransactionReceipt, end: ItemLockbox) {
  return logs
    .map((log) => (log.address === end.target ? ITEM_LOCKBOX.parseLog(log) : null))
    .flatMap((event) => (event?.name === "ItemSent" ? [fieldsOf(event.args)] : []));
}
