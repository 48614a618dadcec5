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

withCommonParams(
  task("validator:close", "Permanently closes an inactive validator. Its collateral is released 15 days later"),
)
  .addParam("validator", "Address or name of the validator's account")
  .setAction(async (args: CloseArgs, hre): Promise<{ readonly status: string }> => {
    const session = await openSession(hre, args);
    const { registry, address } = await openRegistry(session);
    const validator = await session.account("validator", args.validator);
    const { status: present } = await registry.operatorOf(validator);
    if (present !== STATUS.inactive) {
      throw new TaskError(
        `Cannot close ${validator} because it is ${STATUS_LABELS[Number(present)]}. Only an inactive validator can ` +
          "be closed.",
      );
    }
    const closableAt = await registry.closableAt(validator);
    if ((await session.time()) < closableAt) {
      throw new TaskError(
        `It is too early to close this validator. ${validator} can be closed from ${formatTime(closableAt)} onward.`,
      );
    }
    const data = registry.interface.encodeFunctionData("close", [validator]);
    await submit(
      session,
      `Close validator ${validator}: its delegators can still undelegate, but nobody can delegate to it`,
      { to: address, data },
    );
    const status = STATUS_LABELS[Number((await registry.operatorOf(validator)).status)] ?? "unknown";
    session.say(`  ${validator} is ${status}`);
    return { status };
  });
