import { task } from "hardhat/config";
import { openCurrency, type Currency } from "../currency";
import { TaskError } from "../taskError";
import { openSession, type Session } from "../session";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";
import { POOLS, openRevenue, parsePool, parsePosition, type Revenue } from "./splitter";
import { receiverOf } from "../receivers";
import { paymentIn } from "../../sdk/receivers/receiverRule";

interface WithdrawArgs extends CommonArgs {
  readonly token: string;
  readonly to?: string;
  readonly pool?: string;
  readonly position?: string;
  readonly treasury?: boolean;
}

export interface Payment {
  readonly to: string;
  readonly amount: bigint;
}

withCommonParams(
  task("revenue:withdraw", "Withdraws the revenue of a staking position, or pays the treasury its share"),
)
  .addParam("token", "Revenue token: BNB, COS, the symbol of a QSC token, or an address")
  .addOptionalParam("to", "Account that receives the payment (default: the sender)")
  .addOptionalParam("pool", "Staking pool of the position: node or cos")
  .addOptionalParam("position", "ID of the staking position in that pool")
  .addFlag("treasury", "Pay the treasury the revenue that it is owed. Anyone can do this")
  .setAction(async (args: WithdrawArgs, hre): Promise<Payment> => {
    const session = await openSession(hre, args);
    const revenue = await openRevenue(session);
    const token = await openCurrency(session, args.token);
    if ((args.pool === undefined) !== (args.position === undefined)) {
      throw new TaskError("--pool and --position go together. Pass both to identify the staking position.");
    }
    if (args.treasury === true) return payTreasury(session, revenue, token, args);
    const to = await receiverOf(session, "to", args.to, { payment: paymentIn(token.address) });
    if (args.pool === undefined || args.position === undefined) {
      throw new TaskError(
        "Pass --pool and --position, or --treasury. To withdraw a game developer's revenue, run payouts --withdraw.",
      );
    }
    return claim(session, revenue, token, { to, pool: args.pool, position: args.position });
  });

async function payTreasury(
  session: Session,
  { splitter, address }: Revenue,
  token: Currency,
  args: WithdrawArgs,
): Promise<Payment> {
  if (args.to !== undefined || args.pool !== undefined) {
    throw new TaskError(
      "--treasury cannot be combined with --to, --pool or --position, because it always pays the treasury.",
    );
  }
  const to = await splitter.treasury();
  const amount = await splitter.treasuryDue(token.address);
  const data = splitter.interface.encodeFunctionData("payTreasury", [token.address]);
  await submit(session, `Pay ${token.show(amount)} to the treasury ${to}`, { to: address, data });
  return { to, amount };
}

async function claim(
  session: Session,
  { splitter, address }: Revenue,
  token: Currency,
  of: { readonly to: string; readonly pool: string; readonly position: string },
): Promise<Payment> {
  const name = parsePool(of.pool);
  const position = parsePosition(of.position);
  const before = await splitter.claimed(POOLS[name], position, token.address);
  const data = splitter.interface.encodeFunctionData("claim", [POOLS[name], position, token.address, of.to]);
  const what = `Pay the revenue earned so far by position ${position} in pool ${name} to ${of.to}`;
  await submit(session, what, { to: address, data });
  const amount = (await splitter.claimed(POOLS[name], position, token.address)) - before;
  session.say(`  ${token.show(amount)} paid; ${token.show(before + amount)} in all`);
  return { to: of.to, amount };
}
