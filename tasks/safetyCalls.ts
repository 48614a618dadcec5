import { FunctionFragment } from "ethers";
import { COS_STAKING } from "../protocol/abi/cosStaking";
import { COUNCIL_ACCESS_MANAGER } from "../protocol/abi/councilAccessManager";
import { DELEGATION } from "../protocol/abi/delegation";
import { GAME_REGISTRY } from "../protocol/abi/gameRegistry";
import { GATEWAY } from "../protocol/abi/gateway";
import { MARKETPLACE } from "../protocol/abi/marketplace";
import { NODE_STAKING } from "../protocol/abi/nodeStaking";
import { QSC } from "../protocol/abi/qsc";
import { ROLLUP_VAULT } from "../protocol/abi/rollupVault";
import { VALIDATOR_REGISTRY } from "../protocol/abi/validatorRegistry";
import type { AbiTypes, ContractAbi, FunctionName } from "../protocol/contractAbi";

/** The selector with which any OpenZeppelin governor cancels a proposal. */
const CANCEL_PROPOSAL = FunctionFragment.from("cancel(address[],uint256[],bytes[],bytes32)").selector;

function calls<Abi extends AbiTypes>(data: string, contract: ContractAbi<Abi>, ...names: FunctionName<Abi>[]): boolean {
  return names.some((name) => data.startsWith(contract.getFunction(name).selector));
}

/** True if calldata pauses, freezes or cancels something, either directly or through the AccessManager's delay. */
export function isEmergencyCall(data: string): boolean {
  if (calls(data, COUNCIL_ACCESS_MANAGER, "schedule", "execute")) {
    return isEmergencyCall(COUNCIL_ACCESS_MANAGER.dynamic.parseTransaction({ data })?.args[1] as string);
  }
  return (
    calls(data, GATEWAY, "pauseLane", "pauseAll") ||
    calls(data, VALIDATOR_REGISTRY, "pauseLanes") ||
    calls(data, QSC, "pause", "frozen") ||
    calls(data, ROLLUP_VAULT, "stopDeposits") ||
    calls(data, GAME_REGISTRY, "retireUnsafe") ||
    calls(data, MARKETPLACE, "cancel") ||
    data.startsWith(CANCEL_PROPOSAL) ||
    calls(data, COUNCIL_ACCESS_MANAGER, "cancel", "cancelAll", "suspend", "revokeGuardian")
  );
}

/** Reversing most emergency calls takes the multisig's delay, which is far longer than this. */
const SURELY_IN_EFFECT_SECONDS = 600;

/**
 * True if an emergency call that was mined this long ago may have been undone, given that it would succeed again. A
 * token's pause succeeds only if the token is running. A freeze adds to the frozen amount, so it is never repeated.
 */
export function mayBeUndone(data: string, ageSeconds: number): boolean {
  if (calls(data, QSC, "frozen")) return false;
  return calls(data, QSC, "pause") || ageSeconds > SURELY_IN_EFFECT_SECONDS;
}

/** True if calldata is a step in the withdrawal of a stake or its rewards. These functions are the same in 2.0.0. */
export function isStakeWithdrawal(data: string): boolean {
  return (
    calls(data, NODE_STAKING, "withdraw", "claim", "poke") ||
    calls(data, COS_STAKING, "leave", "withdraw", "claim", "poke") ||
    calls(data, DELEGATION, "undelegate", "withdraw", "claim") ||
    calls(data, VALIDATOR_REGISTRY, "revoke", "close")
  );
}
