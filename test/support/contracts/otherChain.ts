import { HardhatEthersProvider } from "@nomicfoundation/hardhat-ethers/internal/hardhat-ethers-provider";
import { time } from "@nomicfoundation/hardhat-network-helpers";
import { id, parseEther } from "ethers";
import hre from "hardhat";
import { createProvider } from "hardhat/internal/core/providers/construction";

const ACCOUNTS = ["first", "second"].map((name) => ({
  privateKey: id(`${name} account of another chain`),
  balance: parseEther("10000").toString(),
}));

/**
 * Creates an empty chain in this process, which starts at the test chain's current time. All such chains have the same
 * two funded accounts. The chain gets no artifacts, because parsing them takes seconds. Its errors therefore carry the
 * revert data, but no Solidity stack trace.
 */
export async function createOtherChain(chainId: number | bigint): Promise<HardhatEthersProvider> {
  const initialDate = new Date((await time.latest()) * 1_000).toISOString();
  const hardhat = { ...hre.config.networks.hardhat, chainId: Number(chainId), accounts: ACCOUNTS, initialDate };
  const config = { ...hre.config, networks: { ...hre.config.networks, hardhat } };
  return new HardhatEthersProvider(await createProvider(config, "hardhat"), "hardhat");
}
