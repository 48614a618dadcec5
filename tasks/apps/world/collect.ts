import { task } from "hardhat/config";
import { openCurrency } from "../../currency";
import { openCOS } from "../../openDeployment";
import { openRevenue } from "../../revenue/splitter";
import { openSession } from "../../session";
import { withCommonParams, type CommonArgs } from "../../taskParams";
import { continueFromChain, submit } from "../../transactions/submit";
import { openWorld } from "./openWorld";
import { followedBy } from "../../dryRun/dryRun";

withCommonParams(
  task("world:collect", "Forwards the world's income to stakers and the treasury. Anyone can run this"),
  "amount",
)
  .addOptionalParam("token", "Token to forward: COS, or BNB or another token in which resale fees were paid", "COS")
  .setAction(async (args: CommonArgs & { readonly token: string }, hre): Promise<bigint> => {
    const session = await openSession(hre, args);
    const { world, cos } = await openWorld(session);
    const { splitter } = await openRevenue(session);
    const to = await world.getAddress();
    const token = await openCurrency(session, args.token);
    await continueFromChain(session);
    // The World contract always retains one wei of COS.
    const income = token.address === cos ? (await (await openCOS(session)).cos.balanceOf(to)) - 1n : 0n;
    if (income > 0n) {
      const data = world.interface.encodeFunctionData("creditRevenue");
      await followedBy(["Pay the developer's share to the treasury"], () =>
        submit(session, `Credit ${token.show(income)} as the revenue of the world's game`, { to, data }),
      );
    }
    const share = await splitter.owed(to, token.address);
    const data = world.interface.encodeFunctionData("payTreasury", [token.address]);
    if (share === 0n) session.say(`the world has no ${args.token} to forward`);
    else await submit(session, `Pay the developer's share, ${token.show(share)}, to the treasury`, { to, data });
    return share;
  });
