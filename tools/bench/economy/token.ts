import { time } from "@nomicfoundation/hardhat-network-helpers";
import { parseEther, toBeHex } from "ethers";
import { ethers } from "hardhat";
import { airdropTree } from "../../../test/support/airdropModel";
import { DAY, deployVault, restrict } from "../../../test/support/contracts/token";
import { CURVE, gasOf, type GasReport } from "../receipts";

const AMOUNT = parseEther("123.456");

/**
 * Measures an airdrop claim by an account that holds no COS, for recipient lists of several sizes. Only the Merkle
 * proof grows with the list, logarithmically. In 255 of 256 claims, an earlier claim has already written the same word
 * of the claim bitmap, so the first claim in a word is measured separately.
 */
export async function tokenGas(): Promise<GasReport> {
  const { manager, vault, cos, treasurer } = await deployVault();
  const airdrop = await ethers.deployContract("MerkleAirdrop", [manager, cos, vault]);
  await restrict(manager, airdrop, ["openRound"]);
  await vault.approve(cos, airdrop, AMOUNT * 100_000n);
  const claimants = (await ethers.getSigners()).slice(5, 14);
  const byEntries: Record<string, number> = {};
  const inNewWord: Record<string, number> = {};
  const signed: Record<string, number> = {};
  for (const [round, size] of CURVE.entries()) {
    const [first, second, third] = claimants.slice(3 * round, 3 * round + 3);
    if (!first || !second || !third) throw new Error("too few accounts");
    // Use an index that has a full-length proof, and the next two, which are in the same word of the claim bitmap.
    const at = Math.floor(size / 2) - 2;
    const entries = Array.from({ length: size }, (_, index) => ({ account: toBeHex(index + 1, 20), amount: AMOUNT }));
    for (const [offset, { address }] of [first, second, third].entries()) {
      entries[at + offset] = { account: address, amount: AMOUNT };
    }
    const { root, proofs, total } = airdropTree(entries);
    // Start an hour ahead, because the next block's timestamp includes the time spent building the tree.
    const start = BigInt(await time.latest()) + 3_600n;
    await airdrop.connect(treasurer).openRound(root, total, start, start + 30n * DAY);
    await time.increaseTo(start);
    const proof = (offset: number): string[] => [...(proofs[at + offset] ?? [])];

    inNewWord[size] = await gasOf(airdrop.connect(first).claim(round, at, AMOUNT, proof(0)));
    byEntries[size] = await gasOf(airdrop.connect(second).claim(round, at + 1, AMOUNT, proof(1)));
    const { name, version, chainId, verifyingContract } = await airdrop.eip712Domain();
    const value = { round, index: at + 2, account: third.address, amount: AMOUNT };
    const types = {
      Claim: [
        { name: "round", type: "uint256" },
        { name: "index", type: "uint256" },
        { name: "account", type: "address" },
        { name: "amount", type: "uint256" },
      ],
    };
    const signature = await third.signTypedData({ name, version, chainId, verifyingContract }, types, value);
    signed[size] = await gasOf(airdrop.claimFor(round, at + 2, third, AMOUNT, proof(2), signature));
  }
  return {
    airdropClaim: byEntries[CURVE[CURVE.length - 1] ?? 0] ?? 0,
    airdropClaimByEntries: byEntries,
    airdropClaimInNewWord: inNewWord,
    airdropClaimSigned: signed,
  };
}
