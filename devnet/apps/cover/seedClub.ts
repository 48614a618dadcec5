import { Wallet, parseEther } from "ethers";
import { mined } from "../../../sdk/chain/mined";
import { AMPLE_GAS } from "../../economy";
import type { Seeding } from "../../seeding";

const CAP = parseEther("100");

/**
 * Creates a mutual cover club with three members, who each deposit twice the club's cap. It does not create a claim,
 * because that would take 30 days.
 */
export async function seedClub({ network: { home }, tokens, fund }: Seeding): Promise<void> {
  const { mutual } = home.deployment;
  const cos = tokens.cos.home;
  if (mutual === undefined) return;
  const newcomer = () => Wallet.createRandom(home.provider);
  const creator = newcomer();
  const friends = [newcomer(), newcomer()];
  for (const { address } of [creator, ...friends]) await fund(address);
  const creation = await mutual.connect(creator).createClub(cos, CAP, "Broken gamepads", friends, AMPLE_GAS);
  const clubId = (await mined(creation)).logs[0]?.topics[1] as string;
  await Promise.all(
    [creator, ...friends].map(async (member) => {
      if (member !== creator) await mined(mutual.connect(member).join(clubId, AMPLE_GAS));
      await mined(cos.connect(member).approve(mutual, 2n * CAP, AMPLE_GAS));
      await mined(mutual.connect(member).deposit(clubId, 2n * CAP, AMPLE_GAS));
    }),
  );
}
