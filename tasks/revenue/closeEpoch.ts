import { task } from "hardhat/config";
import { openCurrency } from "../currency";
import { formatTime } from "../explain";
import { openSession } from "../session";
import { parseWhole } from "../parseValues";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { discardIfReverting } from "../transactions/discardIfReverting";
import { submitAll, type PlannedCall } from "../transactions/submit";
import { POOLS, openRevenue, parsePool, type PoolName } from "./splitter";

interface CloseEpochArgs extends CommonArgs {
  readonly token: string;
  readonly pool?: string;
  readonly max: string;
}

const EPOCH_SECONDS = 604_800n;

/** The first weekly revenue period that is not settled yet, for each staking pool. */
export type OpenEpochs = Readonly<Partial<Record<PoolName, bigint>>>;

withCommonParams(task("revenue:close-epoch", "Settles a token's revenue for the weekly periods that have ended"))
  .addParam("token", "Revenue token: BNB, COS, the symbol of a QSC token, or an address")
  .addOptionalParam("pool", "Staking pool: node or cos (default: both)")
  .addOptionalParam("max", "Maximum number of weeks to settle in each pool", "100")
  .setAction(async (args: CloseEpochArgs, hre): Promise<OpenEpochs> => {
    const session = await openSession(hre, args);
    const max = parseWhole("max", args.max);
    const { splitter, address } = await openRevenue(session);
    const token = await openCurrency(session, args.token);
    const names = args.pool === undefined ? (["node", "cos"] as const) : [parsePool(args.pool)];
    const calls: PlannedCall[] = [];
    for (const name of names) {
      const before = await splitter.openEpoch(POOLS[name], token.address);
      const current = (await session.time()) / EPOCH_SECONDS;
      if (before === 0n || before < current) {
        const data = splitter.interface.encodeFunctionData("closeEpoch", [POOLS[name], token.address, max]);
        const what = `Close up to ${max} of ${current - before} weeks of ${args.token}, pool ${name}`;
        calls.push({ what, call: { to: address, data } });
      }
    }
    await discardIfReverting(session, () => submitAll(session, calls));
    const result: Partial<Record<PoolName, bigint>> = {};
    for (const name of names) {
      const open = await splitter.openEpoch(POOLS[name], token.address);
      session.say(`  pool ${name}: settled up to ${formatTime(open * EPOCH_SECONDS)}`);
      session.say(`    ${token.show(await splitter.streamOf(POOLS[name], token.address, open))} in the week from then`);
      result[name] = open;
    }
    return result;
  });
