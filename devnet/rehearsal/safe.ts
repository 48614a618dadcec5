import { readFile, rm } from "node:fs/promises";
import { ZeroAddress, concat, solidityPacked, type TransactionResponse, type Signer } from "ethers";
import { REHEARSAL_GROUPS, rehearsalOwners, type RehearsalGroup } from "../../deploy/rehearsal";
import { SAFE, type SafeAbi } from "../../protocol/abi/safe";
import { SAFE_CONTROL } from "../../protocol/abi/safeControl";
import type { Args, FunctionName, Integer } from "../../protocol/contractAbi";
import { mined } from "../../sdk/chain/mined";
import type { SafeBatch } from "../../tasks/role/safeBatch";
import { createExternal } from "../externalContracts";
import { decodeText } from "../../protocol/input/decodeText";

const DELEGATE_CALL = 1;

/** A test Safe needs signatures from two of its three owners. Their keys are public, so use it only on local chains. */
const THRESHOLD = 2;

/** Deploys a Safe from the official contracts, and returns its address. */
export async function createSafe(sender: Signer, group: RehearsalGroup = "multisig"): Promise<string> {
  const singleton = await createExternal(sender, "SafeL2");
  const factory = await createExternal(sender, "SafeProxyFactory");
  const owners = rehearsalOwners(group).map(({ address }) => address);
  const nothingElse = [ZeroAddress, "0x", ZeroAddress, ZeroAddress, 0, ZeroAddress] as const;
  const setup = SAFE.encodeFunctionData("setup", [owners, THRESHOLD, ...nothingElse]);
  const creation = { to: factory, data: SAFE.encodeFunctionData("createProxyWithNonce", [singleton, setup, 0]) };
  const address = SAFE.decodeReturned("createProxyWithNonce", await sender.call(creation));
  await mined(sender.sendTransaction(creation));
  return address;
}

/**
 * Executes a Safe Transaction Builder file as that app does, with all of its calls in one transaction of the Safe that
 * the file specifies. It then deletes the file, so that the next step starts a new one.
 */
export async function executeBatch(sender: Signer, path: string): Promise<void> {
  const { meta, transactions } = JSON.parse(decodeText(await readFile(path))) as SafeBatch;
  const multiSend = await createExternal(sender, "MultiSendCallOnly");
  const packed = transactions.map(({ to, value, data }) =>
    solidityPacked(["uint8", "address", "uint256", "uint256", "bytes"], [0, to, value, (data.length - 2) / 2, data]),
  );
  const data = SAFE.encodeFunctionData("multiSend", [concat(packed)]);
  const call = [multiSend, 0, data, DELEGATE_CALL, 0] as const;
  await mined((await signBySafe(sender, meta.createdFromSafeAddress, call)).execute());
  await rm(path);
}

/**
 * Signs a Safe's next transaction with its owners' keys. Returns the Safe transaction hash and a function that executes
 * the transaction.
 */
export async function signBySafe(
  sender: Signer,
  address: string,
  terms: readonly [to: string, value: Integer, data: string, operation: number, gas: Integer],
): Promise<{ readonly hash: string; execute(): Promise<TransactionResponse> }> {
  const read = async <Name extends FunctionName<SafeAbi>>(name: Name, args: Args<SafeAbi, Name>) =>
    SAFE.decodeReturned(name, await sender.call({ to: address, data: SAFE.encodeFunctionData(name, args) }));
  const call = [...terms, 0, 0, ZeroAddress, ZeroAddress] as const;
  const hash = await read("getTransactionHash", [...call, await read("nonce", [])]);
  const listed = await sender.call({ to: address, data: SAFE_CONTROL.encodeFunctionData("getOwners") });
  const owners = SAFE_CONTROL.decodeReturned("getOwners", listed);
  const signers = REHEARSAL_GROUPS.flatMap(rehearsalOwners).filter((wallet) => owners.includes(wallet.address));
  const signatures = concat(signers.slice(0, THRESHOLD).map(({ signingKey }) => signingKey.sign(hash).serialized));
  const data = SAFE.encodeFunctionData("execTransaction", [...call, signatures]);
  return { hash, execute: () => sender.sendTransaction({ to: address, data }) };
}
