import { task } from "hardhat/config";
import type { Delegation } from "../../sdk/staking/delegationClient";
import { showCOS } from "../currency";
import { formatTime } from "../explain";
import { TaskError } from "../taskError";
import { openSession, type Session } from "../session";
import { parseId } from "../parseValues";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { discardIfReverting } from "../transactions/discardIfReverting";
import { submitAll, type PlannedCall } from "../transactions/submit";
import { openBonds } from "./bonds";
import { receiverOf } from "../receivers";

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
    const { delegation } = await openBonds(session);
    const validator = await session.account("validator", args.validator);
    const { address: delegator } = await session.signer();
    const to = await receiverOf(session, "to", args.to, { payment: "token" });
    const held = await delegation.delegation(validator, delegator);
    const ids = args.id === undefined ? await readyIds(session, held, delegator) : [parseId("id", args.id)];
    let paid = 0n;
    const calls: PlannedCall[] = [];
    for (const id of ids) {
      const amount = held.unbondings.find((unbonding) => unbonding.id === id)?.amount ?? 0n;
      const call = delegation.prepareWithdraw(validator, id, to);
      calls.push({ what: `Withdraw unbonding ${id}, ${showCOS(amount)}, to ${to}`, call });
      paid += amount;
    }
    await discardIfReverting(session, () => submitAll(session, calls));
    session.say(`  ${showCOS(paid)} paid`);
    return { paid, ids };
  });

async function readyIds(
  session: Session,
  { validator, unbondings }: Delegation,
  delegator: string,
): Promise<readonly bigint[]> {
  const now = await session.time();
  const ready = unbondings.filter(({ readyAt }) => readyAt <= now).map(({ id }) => id);
  const next = unbondings[0]?.readyAt;
  if (ready.length > 0) return ready;
  throw new TaskError(
    next === undefined
      ? `${delegator} has no unbonding COS with validator ${validator}. Run validator:undelegate first.`
      : `The COS is still unbonding from validator ${validator}, and nothing is ready before ${formatTime(next)}.`,
  );
}
