import { id, parseEther } from "ethers";
import { deployWorld, publish } from "../../../test/support/contracts/world";
import type { AppBench } from "../../bench/apps";
import { gasOf, type GasReport } from "../../bench/receipts";

/**
 * Measures the transaction gas of the `World` contract. Each payment follows an approval of its exact amount. In
 * `worldClaim`, the claimed neighbour is the last of the four adjacent parcels that the contract checks.
 * `worldClaimFirst` makes the first COS payment that the contract ever receives.
 */
async function worldGas(): Promise<GasReport> {
  const fixture = await deployWorld();
  const { cos, alice, bob } = fixture;
  const world = fixture.world.connect(bob);
  const price = parseEther("100");
  const paid = async (send: () => Parameters<typeof gasOf>[0]): Promise<number> => {
    await cos.connect(bob).approve(world, price);
    return gasOf(send());
  };
  const creation = await publish(fixture, price);
  const worldClaimFirst = await paid(() => world.claim(0, -1));
  await world.connect(alice).buy(creation, price);
  await world.creditRevenue();
  return {
    worldClaimFirst,
    worldClaim: await paid(() => world.claim(0, -2)),
    worldBuild: await gasOf(world.build(0, -1, id("scene"), 1_000)),
    worldBuy: await paid(() => world.buy(creation, price)),
  };
}

export const BENCH: AppBench = { game: [worldGas] };
