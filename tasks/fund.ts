import { formatEther } from "ethers";
import { task } from "hardhat/config";
import { nativeSymbolOf } from "../protocol/chains";
import { readFundingList } from "./fundingList";
import { openSession } from "./session";
import { withCommonParams, type CommonArgs } from "./taskParams";
import { continueFromChain, submitAll, type PlannedCall } from "./transactions/submit";
import { requireReceiver } from "./receivers";

withCommonParams(task("fund", "Funds the new keys of an operator or a site with the amounts that `init` listed"))
  .addParam("list", "Path of the funding list that `init` wrote, such as keys/site-funds.json")
  .setAction(async (args: CommonArgs & { readonly list: string }, hre): Promise<void> => {
    const wanted = await readFundingList(args.list);
    const session = await openSession(hre, args);
    await continueFromChain(session);
    const { provider } = session;
    const symbol = nativeSymbolOf(session.chainId);
    const calls: PlannedCall[] = [];
    for (const [to, wei] of wanted) {
      await requireReceiver(session, "list", to, { payment: "native" });
      const value = wei - (await provider.getBalance(to));
      // Skip accounts that are in use, so that one that has already paid its stake or bond is not funded again.
      if ((await provider.getTransactionCount(to)) > 0) session.say(`Skipping ${to}: it has already sent transactions`);
      else if (value <= 0n) session.say(`Skipping ${to}: it already has at least ${formatEther(wei)} ${symbol}`);
      else calls.push({ what: `Send ${formatEther(value)} ${symbol} to ${to}`, call: { to, data: "0x", value } });
    }
    await submitAll(session, calls);
  });
