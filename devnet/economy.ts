import { parseEther } from "ethers";
import type { Deployment } from "../deploy/deployment";
import { AirdropEntries } from "../runtime/airdrop/airdropEntries";
import { AirdropTree } from "../runtime/airdrop/airdropTree";
import { mined } from "../sdk/chain/mined";

const FUNDED_SECONDS = 10 * 365 * 86_400;
/** The reward budget of each staking pool, which works out to 0.125 COS per second. */
const POOL_FUNDS = parseEther("39420000");
const FAUCET_FUNDS = parseEther("100000000");
/** A fixed gas limit. A gas estimate is too low if it is made in the same second as a token's last checkpoint. */
export const AMPLE_GAS = { gasLimit: 600_000n } as const;

/** The local airdrop, for accounts 8 and 9 of the development mnemonic. */
export const LOCAL_AIRDROP = new AirdropTree(
  AirdropEntries.of(
    ["0x23618e81E3f5cdF7f54C3d65f7FBc0aBf5B21E8f", "0xa0Ee7A142d267C1f36714E4a8F75612F20a79720"].map((account) => ({
      account,
      amount: parseEther("500"),
    })),
  ),
);

/**
 * Funds both staking pools and the faucet, and opens an airdrop. The deployer does this before the handover, so no
 * delay applies.
 */
export async function fundEconomy({ token, nodeStaking, cosStaking }: Deployment, faucet: string): Promise<void> {
  if (!token || !nodeStaking || !cosStaking) throw new Error("not the home chain");
  const { cos, ecosystemVault, airdropVault, airdrop } = token;
  const end = Number(await cosStaking.clock()) + FUNDED_SECONDS;
  const sent = [
    await ecosystemVault.fund(cos, nodeStaking, POOL_FUNDS, end, AMPLE_GAS),
    await ecosystemVault.fund(cos, cosStaking, POOL_FUNDS, end, AMPLE_GAS),
    await airdropVault.transfer(cos, faucet, FAUCET_FUNDS, AMPLE_GAS),
    await airdropVault.approve(cos, airdrop, LOCAL_AIRDROP.entries.total, AMPLE_GAS),
    await airdrop.openRound(LOCAL_AIRDROP.root, LOCAL_AIRDROP.entries.total, 0, end, AMPLE_GAS),
  ];
  await Promise.all(sent.map(mined));
}
