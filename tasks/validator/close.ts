import { task } from "hardhat/config";
import { formatTime } from "../explain";
import { TaskError } from "../taskError";
import { openSession } from "../session";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";
import { openRegistry, STATUS, STATUS_LABELS } from "./registry";

interface CloseArgs extends CommonArgs {
  readonly validator: string;
}

withCommonParams(task("validator:close", "Closes an inactive validator for good: its deposit leaves 15 days later"))
  .addParam("validator", "The validator's account")
  .setAction(async (args: CloseArgs, hre): Promise<{ readonly status: string }> => {
    const session = await openSession(hre, args);
    const { registry, address } = await openRegistry(session);
    const validator = await session.account("validator", args.validator);
    const { status: present } = await registry.operatorOf(validator);
    if (present !== STATUS.inactive)
      throw new TaskError(`${validator} is ${STATUS_LABELS[Number(present)]}, not inactive`);
    const closableAt = await registry.closableAt(validator);
    if ((await session.time()) < closableAt) {
      throw new TaskError(`${validator} can be closed from ${formatTime(closableAt)} on`);
    }
    const data = registry.interface.encodeFunctionData("close", [validator]);
    await submit(session, `Close ${validator}: its delegators leave as they like, nobody joins`, { to: address, data });
    const status = STATUS_LABELS[Number((await registry.operatorOf(validator)).status)] ?? "unknown";
    session.say(`  ${validator} is ${status}`);
    return { status };
  });
