import { setCode } from "@nomicfoundation/hardhat-network-helpers";
import { ethers } from "hardhat";
import { gasOf, type GasReport } from "../receipts";

const MAX_CODE_BYTES = 24_576;
const CODE_AT = "0x0000000000000000000000000000000000001001";

/**
 * Measures the purity check of the largest possible contract, in which every byte is an instruction: the most expensive
 * case. The registry's copy of the code is not included.
 */
export async function purityGas(): Promise<GasReport> {
  const checker = await ethers.deployContract("PurityCheckerMock");
  await setCode(CODE_AT, `0x${"5b".repeat(MAX_CODE_BYTES)}`);
  return {
    purityCheckMax: await gasOf(checker.check(CODE_AT)),
    purityCopyMax: await gasOf(checker.copyOf(CODE_AT)),
  };
}
