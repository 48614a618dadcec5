import { isCallException, type Signer, type TransactionReceipt } from "ethers";
import { ContractAbi } from "../../protocol/contractAbi";
import { withGasMargin } from "../../protocol/gasMargin";
import { SdkError } from "../errors";
import { BoundContract } from "./boundContract";
import { UNFUNDED, decodeRevert, revertError, type PreparedCall } from "./preparedCall";
import { hasReverted } from "./awaitReceipt";
import { sendAndConfirm } from "./sendAndConfirm";

/** The approval functions of ERC-20 and ERC-1155. */
const APPROVALS = new ContractAbi<{
  functions: {
    allowance: { args: readonly [owner: string, spender: string]; outputs: readonly [bigint] };
    approve: { args: readonly [spender: string, amount: bigint]; outputs: readonly [boolean] };
    isApprovedForAll: { args: readonly [owner: string, operator: string]; outputs: readonly [boolean] };
    setApprovalForAll: { args: readonly [operator: string, approved: boolean]; outputs: readonly [] };
  };
  events: Record<never, object>;
  errors: Record<never, readonly unknown[]>;
}>([
  "function allowance(address, address) view returns (uint256)",
  "function approve(address, uint256) returns (bool)",
  "function isApprovedForAll(address, address) view returns (bool)",
  "function setApprovalForAll(address, bool)",
]);

/**
 * Sends a prepared call and waits until it is mined, or on BSC finalized. If the call needs an approval that the signer has not granted
 * yet, the approval is sent first, as a separate transaction. An ERC-20 approval is for exactly the required amount.
 * If the transaction gets stuck, a `Wallet` replaces it at up to twice its first gas price.
 *
 * @param signer An ethers signer that is connected to the contract's chain.
 * @returns The receipt of the call.
 * @throws `CONTRACT_MISSING`, before anything is sent, if the signer's chain has no contract at `call.to`.
 * @throws `CHAIN_REVERTED` if the contract rejects the call, `CHAIN_UNFUNDED` if the signer cannot pay for the value
 *   and gas, or `CHAIN_FAILED` for any other failure. After `CHAIN_FAILED`, the transaction may still be mined, so
 *   check the account's transactions before you send it again.
 */
export async function sendCall(signer: Signer, call: PreparedCall): Promise<TransactionReceipt> {
  try {
    // A transaction to an address without code succeeds, and its value is lost.
    if ((await signer.provider?.getCode(call.to)) === "0x") {
      throw new SdkError("CONTRACT_MISSING", { context: { address: call.to } });
    }
    const approval = await missingApproval(signer, call);
    if (approval !== undefined) await send(signer, approval);
    return await send(signer, call);
  } catch (cause) {
    if (cause instanceof SdkError) throw cause;
    const reverted = decodeRevert(cause, call.errors);
    if (reverted !== undefined) throw reverted;
    if (UNFUNDED.test(`${cause}`)) throw new SdkError("CHAIN_UNFUNDED", { cause });
    if (isCallException(cause) || hasReverted(cause)) throw revertError(call.errors, "unknown", [], cause);
    throw new SdkError("CHAIN_FAILED", { cause });
  }
}

async function missingApproval(signer: Signer, { approval, errors }: PreparedCall): Promise<PreparedCall | undefined> {
  if (approval === undefined) return undefined;
  const token = new BoundContract(approval.token, APPROVALS, signer, errors);
  const parties = [await signer.getAddress(), approval.spender] as const;
  if (approval.kind === "erc1155") {
    const isApproved = await token.read("isApprovedForAll", parties);
    return isApproved ? undefined : token.prepare("setApprovalForAll", [approval.spender, true]);
  }
  const allowance = await token.read("allowance", parties);
  return allowance >= approval.amount ? undefined : token.prepare("approve", [approval.spender, approval.amount]);
}

async function send(signer: Signer, { to, data, value }: PreparedCall): Promise<TransactionReceipt> {
  const gasLimit = withGasMargin(await signer.estimateGas({ to, data, value }));
  return sendAndConfirm(signer, { to, data, value, gasLimit });
}
