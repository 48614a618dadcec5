import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { ContractFactory, concat, type BaseContract, type InterfaceAbi, type Signer } from "ethers";
import { deployed, mined } from "../../../../sdk/chain/mined";

const THRESHOLD = 3;

export type Factories = Readonly<Record<string, { readonly abi: InterfaceAbi; readonly bytecode: string } | undefined>>;

/** Hyperlane's contracts on one chain. */
export interface HyperlaneContracts {
  readonly mailbox: BaseContract;
  readonly merkleTreeHook: BaseContract;
  readonly validatorAnnounce: BaseContract;
}

export async function loadFactories(folder: string): Promise<Factories> {
  const index = join(folder, "node_modules/@hyperlane-xyz/core/dist/index.js");
  return (await import(pathToFileURL(index).href)) as Factories;
}

/**
 * Deploys a mailbox that charges no fee, and accepts a message with the signatures of three validators.
 * @param validators Their addresses, in ascending order.
 */
export async function deployHyperlane(
  factories: Factories,
  deployer: Signer,
  chainId: number,
  validators: readonly string[],
): Promise<HyperlaneContracts> {
  const create = async (name: string, ...args: readonly unknown[]): Promise<BaseContract> => {
    const factory = factories[`${name}__factory`];
    if (factory === undefined) throw new Error(`@hyperlane-xyz/core has no contract ${name}`);
    return deployed(await new ContractFactory(factory.abi, factory.bytecode, deployer).deploy(...args));
  };
  const mailbox = await create("Mailbox", chainId);
  const moduleFactory = await create("StaticMessageIdMultisigIsmFactory");
  const deployModule = moduleFactory.getFunction("deploy(address[],uint8)");
  const securityModule: unknown = await deployModule.staticCall(validators, THRESHOLD);
  await mined(deployModule.send(validators, THRESHOLD));
  const merkleTreeHook = await create("MerkleTreeHook", mailbox);
  const requiredHook = await create("PausableHook");
  await mined(mailbox.getFunction("initialize").send(deployer, securityModule, merkleTreeHook, requiredHook));
  return { mailbox, merkleTreeHook, validatorAnnounce: await create("ValidatorAnnounce", mailbox) };
}

async function deployCode(deployer: Signer, data: string): Promise<string> {
  const { contractAddress } = await mined(deployer.sendTransaction({ data }));
  return contractAddress as string;
}

/** Deploys a recipient that returns zero for every call, which accepts a message and selects the default module. */
export function deployRecipient(deployer: Signer): Promise<string> {
  return deployCode(deployer, "0x6460206000f36000526005601bf3");
}

/**
 * Deploys a sender that forwards its calldata to the mailbox. It returns zero for a call without arguments, with which
 * the relayer asks a sender for its hook.
 */
export async function deploySender(deployer: Signer, mailbox: BaseContract): Promise<string> {
  const returnRuntime = "0x602d8060095f395ff3";
  const jumpIfSelectorOnly = "0x36600414602857";
  const forward = concat(["0x365f5f375f5f365f5f73", await mailbox.getAddress(), "0x5af100"]);
  const returnZero = "0x5b60205ff3";
  return deployCode(deployer, concat([returnRuntime, jumpIfSelectorOnly, forward, returnZero]));
}
