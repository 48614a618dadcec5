import { readFileSync } from "node:fs";
import { setBalance, time } from "@nomicfoundation/hardhat-network-helpers";
import { AbiCoder, Contract, MaxUint256, ZeroAddress, id, keccak256, parseEther, type InterfaceAbi } from "ethers";
import { ethers } from "hardhat";
import type { HardhatEthersSigner } from "@nomicfoundation/hardhat-ethers/signers";
import type { Names } from "../../../typechain-types";
import { actors, deployCOS } from "./token";

export const NAME_PRICES = [parseEther("5000"), parseEther("1000"), parseEther("50")] as const;
export const SECRET = id("secret");
export const DAY = 86_400;
export const DELAY = DAY;
export const IDLE = 100 * DAY;
export const PER_DAY = parseEther("1");

/** `Names`, whose vault is the treasurer. Alice and Bob have COS that it may take. */
export async function deployNames() {
  const of = await actors();
  const cos = await deployCOS(of.admin.address);
  const names = await ethers.deployContract("Names", [cos, of.treasurer, NAME_PRICES]);
  for (const account of [of.alice, of.bob]) {
    await cos.connect(of.admin).transfer(account, parseEther("100000"));
    await cos.connect(account).approve(names, MaxUint256);
  }
  return { ...of, cos, names };
}

export const commitmentOf = (label: string, to: string): string =>
  keccak256(AbiCoder.defaultAbiCoder().encode(["string", "address", "bytes32"], [label, to, SECRET]));

/** Commits to a name, waits, and registers it. */
export async function buyName(names: Names, buyer: HardhatEthersSigner, label: string, to = buyer.address) {
  await names.connect(buyer).commit(commitmentOf(label, to));
  await time.increase(10);
  return names.connect(buyer).register(label, to, SECRET);
}

/** Signs the consent to show a name that is given. */
export async function consentOf(names: Names, signer: HardhatEthersSigner, node: string, deadline: number) {
  const { chainId } = await ethers.provider.getNetwork();
  const domain = { name: "COS names", version: "1", chainId, verifyingContract: await names.getAddress() };
  const fields = [
    { name: "node", type: "bytes32" },
    { name: "deadline", type: "uint256" },
  ];
  return signer.signTypedData(domain, { Consent: fields }, { node, deadline });
}

async function deploySafePart(name: string) {
  const file = require.resolve(`@safe-global/safe-smart-account/build/artifacts/contracts/${name}.json`);
  const { abi, bytecode } = JSON.parse(readFileSync(file, "utf8")) as { abi: InterfaceAbi; bytecode: string };
  return (await (await ethers.getContractFactory(abi as string[], bytecode)).deploy()) as Contract;
}

/**
 * A real Safe with BNB and COS, and an allowance of each. Alice is its key, and Bob and Carol are its partners. `asSafe`
 * sends what all three would sign.
 */
export async function deploySavings() {
  const of = await actors();
  const singleton = await deploySafePart("SafeL2.sol/SafeL2");
  const factory = await deploySafePart("proxies/SafeProxyFactory.sol/SafeProxyFactory");
  const owners = [of.alice.address, of.bob.address, of.carol.address];
  const nothingElse = [ZeroAddress, "0x", ZeroAddress, ZeroAddress, 0, ZeroAddress];
  const args = [singleton, singleton.interface.encodeFunctionData("setup", [owners, 3, ...nothingElse]), 0];
  const create = factory.getFunction("createProxyWithNonce");
  const safe = (await create.staticCall(...args)) as string;
  await create(...args);
  await setBalance(safe, parseEther("100"));
  const asSafe = await ethers.getImpersonatedSigner(safe);
  const own = new Contract(safe, singleton.interface, asSafe);

  const module = await ethers.deployContract("SavingsModule");
  const cos = await deployCOS(safe);
  await own.getFunction("enableModule")(module);
  for (const token of [ZeroAddress, cos]) await module.connect(asSafe).setAllowance(token, PER_DAY);
  await module.connect(asSafe).configure(of.alice, DELAY, IDLE);
  return { ...of, cos, safe, own, asSafe, module, key: module.connect(of.alice), since: await time.latest() };
}
