import { task } from "hardhat/config";
import { formatTime } from "../explain";
import { openSession } from "../session";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";
import { openRegistry, STATUS_LABELS } from "./registry";

withCommonParams(
  task(
    "validator:revoke",
    "Removes your validator from the validator set. You can return within seven days with validator:unjail",
  ),
).setAction(async (args: CommonArgs, hre): Promise<{ readonly status: string; readonly closableAt: bigint }> => {
  const session = await openSession(hre, args);
  const { registry, address } = await openRegistry(session);
  const { address: operator } = await session.signer();
  const data = registry.interface.encodeFunctionData("revoke");
  await submit(session, `Remove ${operator} from the validator set`, { to: address, data });
  const status = STATUS_LABELS[Number((await registry.operatorOf(operator)).status)] ?? "unknown";
  const closableAt = await registry.closableAt(operator);
  session.say(
    closableAt === 0n
      ? `  ${operator} is ${status}`
      : `  ${operator} is ${status}. Run validator:unjail to return. Otherwise, it can be closed with ` +
          `validator:close from ${formatTime(closableAt)} onward, and its collateral is released 15 days after that.`,
  );
  return { status, closableAt };
});
