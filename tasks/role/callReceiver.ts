// eslint-disable-next-line no-restricted-imports -- The user names the function on the command line.
import { Interface } from "ethers";
import type { Payment } from "../../sdk/receivers/receiverRule";
import { requireReceiver } from "../receivers";
import type { Session } from "../session";
import type { Call } from "../transactions/submit";
import type { RestrictedFunction } from "./functions";

/**
 * The functions that pay an account or decide who is paid from now on, with the position of that argument. An account
 * that gets both tokens and the native token must be able to use the latter.
 */
export const PAYING_FUNCTIONS: Readonly<Record<string, readonly [position: number, payment: Payment]>> = {
  "EcosystemVault.transfer": [1, "token"],
  "AirdropVault.transfer": [1, "token"],
  "StakeGovernor.grant": [0, "token"],
  "Delegation.setTreasury": [0, "token"],
  "Delegation.setCommunity": [0, "token"],
  "NodeStaking.setTreasury": [0, "native"],
  "RevenueSplitter.setTreasury": [0, "native"],
  "Rollup.withdrawL1QueueFees": [0, "native"],
  "RollupVault.setPostingRepayment": [0, "native"],
};

/** Throws if a call that the parameter `key` describes would pay an account that loses the payment. */
export async function requireCallReceiver(
  session: Session,
  key: string,
  { contract, fragment }: Omit<RestrictedFunction, "role">,
  { data }: Pick<Call, "data">,
): Promise<void> {
  const paying = PAYING_FUNCTIONS[`${contract}.${fragment.name}`];
  if (paying === undefined) return;
  const [position, payment] = paying;
  const args = new Interface([fragment]).decodeFunctionData(fragment, data);
  await requireReceiver(session, key, args[position] as string, { payment });
}
