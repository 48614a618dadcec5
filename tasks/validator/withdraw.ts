import { task } from "hardhat/config";
import { showCOS } from "../currency";
import { formatTime } from "../explain";
import { TaskError } from "../taskError";
import { openSession, type Session } from "../session";
import { parseWhole } from "../parseValues";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submitAll, type PlannedCall } from "../transactions/submit";
import { openBonds, type Bonds } from "./bonds";

interface WithdrawArgs extends CommonArgs {
  readonly validator: string;
  readonly id?: string;
  readonly to?: string;
}

withCommonParams(task("validator:withdraw", "Withdraws undelegated COS after its 15-day unbonding period"))
  .addParam("validator", "Address or name of the validator's account")
  .addOptionalParam("id", "ID of the unbonding (default: all that are ready)")
  .addOptionalParam("to", "Account that receives the payment (default: the sender)")
  .setAction(async (args: WithdrawArgs, hre): Promise<{ readonly paid: bigint; readonly ids: readonly bigint[] }> => {
    const session = await openSession(hre, args);
    const { delegation, address } = await openBonds(session);
    const validator = await session.account("validator", args.validator);
    const { address: delegator } = await session.signer();
    const to = args.to === undefined ? delegator : await session.account("to", args.to);
    const ids =
      args.id === undefined ? await readyIds(session, delegation, validator, delegator) : [parseWhole("id", args.id)];
    let paid = 0n;
    const calls: PlannedCall[] = [];
    for (const id of ids) {
      const { amount } = await delegation.unbondingOf(validator, delegator, id);
      const data = delegation.interface.encodeFunctionData("withdraw", [validator, id, to]);
      calls.push({ what: `Withdraw unbonding ${id}, ${showCOS(amount)}, to ${to}`, call: { to: address, data } });
      paid += amount;
    }
    await submitAll(session, calls);
    session.say(`  ${showCOS(paid)} paid`);
    return { paid, ids };
  });

async function readyIds(
  session: Session,
  delegation: Bonds["delegation"],
  validator: string,
  delegator: string,
): Promise<readonly bigint[]> {
  const now = await session.time();
  const { unbondings } = await delegation.positionOf(validator, delegator);
  const ready: bigint[] = [];
  let next: bigint | undefined;
  for (let id = 0n; id < unbondings; ++id) {
    const { shares, readyAt } = await delegation.unbondingOf(validator, delegator, id);
    if (shares === 0n) continue;
    if (readyAt <= now) ready.push(id);
    else if (next === undefined) next = readyAt;
  }
  if (ready.length > 0) return ready;
  throw new TaskError(
    next === undefined
      ? `${delegator} has no unbonding COS with validator ${validator}. Run validator:undelegate first.`
      : `The COS is still unbonding from validator ${validator}, and nothing is ready before ${formatTime(next)}.`,
  );
}
