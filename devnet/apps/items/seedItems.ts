import { MaxUint256, Wallet } from "ethers";
import { connect } from "../../../deploy/contracts";
import { mined } from "../../../sdk/chain/mined";
import { AMPLE_GAS } from "../../economy";
import type { Seeding } from "../../seeding";

/** Buys the newest creation in the example town, and bridges it to the remote chain together with its description. */
export async function seedItems({ network: { home, remote, artifacts }, fund, seed }: Seeding): Promise<void> {
  const { world, games, token, deploymentFile } = home.deployment;
  if (!world || !games || !token) throw new Error("not the home chain");
  const wallet = Wallet.createRandom(home.provider);
  await Promise.all([fund(wallet.address), seed("world")]);
  const id = (await world.queryFilter(world.filters.CreationPriced())).at(-1)?.args.itemId ?? 0n;
  const lockbox = await connect("ItemLockbox", deploymentFile.contracts.ItemLockbox?.address ?? "", wallet, artifacts);
  const { chainId } = remote.node;
  for (const step of [
    () => token.cos.connect(wallet).approve(world, MaxUint256),
    () => world.connect(wallet).buy(id, MaxUint256, AMPLE_GAS),
    () => games.assets.connect(wallet).setApprovalForAll(lockbox, true),
    async () => lockbox.describe(chainId, id, 0, { ...AMPLE_GAS, value: await lockbox.describeFee(chainId, id, 0) }),
    async () => lockbox.send(chainId, wallet, id, 1, 0, 0, { ...AMPLE_GAS, value: await lockbox.fee(chainId, 0) }),
  ]) {
    await mined(step());
  }
}
