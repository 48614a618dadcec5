import { MaxUint256, Wallet, parseEther } from "ethers";
import { SWAP_ROUTER } from "../../protocol/swap/router";
import type { Seeding } from "./seeding";

/** Gifts of the faucet that fill the pools. */
const GIFTS = 5;
const NEW_POOL_GAS = 4_000_000n;
const [COS, BNB, GOLD] = [parseEther("25000"), parseEther("250"), parseEther("500")];

/** Fills the pools of BNB and of GOLD. FROST has none. */
export async function seedPools({ network: { home }, tokens, fund }: Seeding): Promise<void> {
  const wallet = Wallet.createRandom(home.provider);
  for (let gift = 0; gift < GIFTS; gift++) await fund(wallet.address);
  const to = home.deployment.parameters.commerce.SwapRouter as string;
  const [cos, gold] = [tokens.cos.home.connect(wallet), tokens.gold.home.connect(wallet)];
  for (const token of [cos, gold]) await (await token.approve(to, MaxUint256)).wait();
  const add = async (method: string, args: readonly unknown[], value = 0n): Promise<void> => {
    const data = SWAP_ROUTER.encodeFunctionData(method, [...args, 0, 0, wallet.address, MaxUint256]);
    await (await wallet.sendTransaction({ to, data, value, gasLimit: NEW_POOL_GAS })).wait();
  };
  await add("addLiquidityETH", [cos.target, COS], BNB);
  await add("addLiquidity", [cos.target, gold.target, COS, GOLD]);
}
