import { setCode } from "@nomicfoundation/hardhat-network-helpers";
import { artifacts } from "hardhat";

const ADDRESS = `0x${"6a".repeat(20)}`;

/** Returns the address of a gateway without lanes, for an indexer whose test needs none. The indexer checks its code. */
export async function idleGateway(): Promise<string> {
  await setCode(ADDRESS, (await artifacts.readArtifact("Gateway")).deployedBytecode);
  return ADDRESS;
}
