import { Wallet, parseEther } from "ethers";
import { COS_TOKEN } from "../../protocol/abi/cosToken";
import { MUTUAL } from "../../protocol/abi/mutual";
import { ContractClient } from "../../sdk/chain/contractClient";
import type { Seeding } from "./seeding";

const CAP = parseEther("100");

/** Founds a club of three, with two caps each. It has no claim, which would need 30 days. */
export async function seedClub({ network: { home }, tokens, fund }: Seeding): Promise<void> {
  const newcomer = () => Wallet.createRandom(home.provider);
  const [founder, friends] = [newcomer(), [newcomer(), newcomer()]];
  const [address, cos] = [
    home.deployment.record.contracts.Mutual?.address as string,
    await tokens.cos.home.getAddress(),
  ];
  const mutual = new ContractClient(address, MUTUAL, home.provider);
  await fund(founder.address);
  const { logs } = await mutual.write(founder, "found", [
    cos,
    CAP,
    "Broken gamepads",
    friends.map((each) => each.address),
  ]);
  const clubId = logs[0]?.topics[1];
  await Promise.all(
    [founder, ...friends].map(async (member) => {
      if (member !== founder) await fund(member.address).then(() => mutual.write(member, "join", [clubId]));
      await new ContractClient(cos, COS_TOKEN, home.provider).write(member, "approve", [address, 2n * CAP]);
      await mutual.write(member, "deposit", [clubId, 2n * CAP]);
    }),
  );
}
