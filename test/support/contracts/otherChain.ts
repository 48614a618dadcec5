import { HardhatEthersProvider } from "@nomicfoundation/hardhat-ethers/internal/hardhat-ethers-provider";
import { time } from "@nomicfoundation/hardhat-network-helpers";
import { id, parseEther } from "ethers";
import { createChain } from "../endpoints/inProcessNode";

const ACCOUNTS = ["first", "second"].map((name) => ({
  privateKey: id(`${name} account of another chain`),
  balance: parseEther("10000").toString(),
}));

/**
 * Returns an ethers provider for a new, empty chain, which starts at the test chain's current time. All such chains have
 * the same two funded accounts. If the code under test needs a URL, use `startInProcessNode` instead.
 */
export async function createOtherChain(chainId: number | bigint): Promise<HardhatEthersProvider> {
  const initialDate = new Date((await time.latest()) * 1_000).toISOString();
  const chain = await createChain({ chainId: Number(chainId), accounts: ACCOUNTS, initialDate });
  return new HardhatEthersProvider(chain, "hardhat");
}
