import { time } from "@nomicfoundation/hardhat-network-helpers";
import { ZeroHash, keccak256 } from "ethers";
import { ethers } from "hardhat";
import { LOCAL, actors } from "./qsc";

/** `Distributions` over a factory that has certified alice and bob; `token` is the address of alice's CHAOS. */
export async function deployDistributions() {
  const of = await actors();
  const manager = await ethers.deployContract("AccessManager", [of.admin]);
  const gateway = await ethers.deployContract("GatewayMock", [LOCAL]);
  const { bytecode: code } = await ethers.getContractFactory("QSC");
  const factory = await ethers.deployContract("QSCFactory", [manager, gateway, keccak256(code)]);
  const validUntil = (await time.latest()) + 86_400;
  for (const issuer of [of.alice, of.bob]) await factory.certify(issuer, validUntil, ZeroHash);
  const distributions = await ethers.deployContract("Distributions", [factory], of.alice);
  const token = await factory.addressOf(of.alice, "CHAOS", LOCAL);
  const free = { label: "Sale", beneficiary: of.carol.address, amount: 600n, start: 0, duration: 0, cliff: 0 };
  const locked = { ...free, label: "Team", amount: 400n, start: validUntil, duration: 1_000, cliff: 100 };
  return { of, factory, code, validUntil, distributions, token, free, locked };
}
