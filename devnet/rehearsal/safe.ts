import { readFile, rm } from "node:fs/promises";
import {
  Contract,
  ContractFactory,
  Wallet,
  ZeroAddress,
  concat,
  id,
  solidityPacked,
  type BigNumberish,
  type ContractTransactionResponse,
  type InterfaceAbi,
  type Signer,
} from "ethers";
import type { SafeBatch } from "../../tasks/role/safeBatch";

const ARTIFACTS = "@safe-global/safe-smart-account/build/artifacts/contracts";
const [SAFE, FACTORY, MULTI_SEND] = [
  "SafeL2.sol/SafeL2",
  "proxies/SafeProxyFactory.sol/SafeProxyFactory",
  "libraries/MultiSendCallOnly.sol/MultiSendCallOnly",
];
const DELEGATE_CALL = 1;

/** Two of three sign. Their keys are known: for chains on this machine. */
const THRESHOLD = 2;
const OWNERS = ["one", "two", "three"].map((name) => new Wallet(id(`owner ${name}`)));
// Signatures stand in the order of their addresses.
OWNERS.sort((one, other) => (BigInt(one.address) < BigInt(other.address) ? -1 : 1));

/** Creates a Safe from the real contracts; returns its address. */
export async function createSafe(sender: Signer): Promise<string> {
  const singleton = await create(SAFE, sender);
  const factory = await create(FACTORY, sender);
  const owners = OWNERS.map(({ address }) => address);
  const nothingElse = [ZeroAddress, "0x", ZeroAddress, ZeroAddress, 0, ZeroAddress];
  const setup = singleton.interface.encodeFunctionData("setup", [owners, THRESHOLD, ...nothingElse]);
  const createProxy = factory.getFunction("createProxyWithNonce");
  const args = [await singleton.getAddress(), setup, 0];
  const address = (await createProxy.staticCall(...args)) as string;
  await mined(createProxy(...args));
  return address;
}

/**
 * Executes a file of the Transaction Builder as that app does: all of its calls in one transaction of the Safe that it names. Then
 * removes it: the next step begins a new one.
 */
export async function executeBatch(sender: Signer, path: string): Promise<void> {
  const { meta, transactions } = JSON.parse(await readFile(path, "utf8")) as SafeBatch;
  const multiSend = await create(MULTI_SEND, sender);
  const packed = transactions.map(({ to, value, data }) =>
    solidityPacked(["uint8", "address", "uint256", "uint256", "bytes"], [0, to, value, (data.length - 2) / 2, data]),
  );
  const data = multiSend.interface.encodeFunctionData("multiSend", [concat(packed)]);
  const call = [await multiSend.getAddress(), 0, data, DELEGATE_CALL, 0] as const;
  await mined((await signBySafe(sender, meta.createdFromSafeAddress, call)).execute());
  await rm(path);
}

/** Has a Safe's owners sign its next call. Returns the Safe's own hash of it, and a function that executes it. */
export async function signBySafe(
  sender: Signer,
  address: string,
  terms: readonly [to: string, value: BigNumberish, data: string, operation: number, gas: BigNumberish],
): Promise<{ readonly hash: string; execute(): Promise<ContractTransactionResponse> }> {
  const safe = new Contract(address, (await artifact(SAFE)).abi, sender);
  const call = [...terms, 0, 0, ZeroAddress, ZeroAddress];
  const hash = (await safe.getFunction("getTransactionHash")(...call, await safe.getFunction("nonce")())) as string;
  const signatures = concat(OWNERS.slice(0, THRESHOLD).map(({ signingKey }) => signingKey.sign(hash).serialized));
  return { hash, execute: () => safe.getFunction("execTransaction")(...call, signatures) };
}

async function create(name: string, sender: Signer): Promise<Contract> {
  const { abi, bytecode } = await artifact(name);
  const contract = await new ContractFactory(abi, bytecode, sender).deploy();
  return (await contract.waitForDeployment()) as Contract;
}

async function artifact(name: string): Promise<{ readonly abi: InterfaceAbi; readonly bytecode: string }> {
  const text = await readFile(require.resolve(`${ARTIFACTS}/${name}.json`), "utf8");
  return JSON.parse(text) as { readonly abi: InterfaceAbi; readonly bytecode: string };
}

async function mined(sent: Promise<ContractTransactionResponse>): Promise<void> {
  await (await sent).wait();
}
