import { MaxUint256, Wallet, parseEther } from "ethers";
import { COS_TOKEN } from "../../protocol/abi/cosToken";
import { SWAP_ROUTER } from "../../protocol/swap/router";
import { ContractClient } from "../../sdk/chain/contractClient";
import type { Seeding } from "./seeding";

/** Gifts of the faucet that fill the pools. */
const GIFTS = 5;
const [COS, BNB, GOLD] = [parseEther("25000"), parseEther("250"), parseEther("500")];

/** Fills the pools of BNB and of GOLD. FROST has none. */
export async function seedPools({ network: { home }, tokens, fund }: Seeding): Promise<void> {
  const wallet = Wallet.createRandom(home.provider);
  for (let gift = 0; gift < GIFTS; gift++) await fund(wallet.address);
  const address = home.deployment.parameters.commerce.SwapRouter as string;
  const [cos, gold] = [await tokens.cos.home.getAddress(), await tokens.gold.home.getAddress()];
  for (const token of [cos, gold])
    await new ContractClient(token, COS_TOKEN, home.provider).write(wallet, "approve", [address, MaxUint256]);
  const router = new ContractClient(address, SWAP_ROUTER, home.provider);
  const rest = [0, 0, wallet.address, MaxUint256];
  await router.write(wallet, "addLiquidityETH", [cos, COS, ...rest], BNB);
  await router.write(wallet, "addLiquidity", [cos, gold, COS, GOLD, ...rest]);
}
