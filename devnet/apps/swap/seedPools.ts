import { MaxUint256, Wallet, parseEther } from "ethers";
import { SWAP_ROUTER } from "../../../protocol/abi/swapRouter";
import { mined } from "../../../sdk/chain/mined";
import type { Seeding } from "../../seeding";

/** The number of faucet requests needed to fund the swap pools. */
const GIFTS = 5;
const NEW_POOL_GAS = 4_000_000n;
const COS = parseEther("25000");
const BNB = parseEther("250");
const GOLD = parseEther("500");

/** Adds liquidity to the COS/BNB and COS/GOLD pools. FROST gets no pool. */
export async function seedPools({ network: { home }, tokens, fund }: Seeding): Promise<void> {
  const wallet = Wallet.createRandom(home.provider);
  for (let gift = 0; gift < GIFTS; gift++) await fund(wallet.address);
  const to = home.deployment.parameters.apps.swap?.address as string;
  const cos = tokens.cos.home.connect(wallet);
  const gold = tokens.gold.home.connect(wallet);
  for (const token of [cos, gold]) await mined(token.approve(to, MaxUint256));
  const limits = [0, 0, wallet.address, MaxUint256] as const;
  const send = async (data: string, value = 0n): Promise<void> => {
    await mined(wallet.sendTransaction({ to, data, value, gasLimit: NEW_POOL_GAS }));
  };
  const cosAddress = await cos.getAddress();
  const goldAddress = await gold.getAddress();
  await send(SWAP_ROUTER.encodeFunctionData("addLiquidityETH", [cosAddress, COS, ...limits]), BNB);
  await send(SWAP_ROUTER.encodeFunctionData("addLiquidity", [cosAddress, goldAddress, COS, GOLD, ...limits]));
}
