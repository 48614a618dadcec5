import { task } from "hardhat/config";
import { DAY } from "../../../protocol/durations";
import { formatTime } from "../../explain";
import { loadDeployed } from "../../openDeployment";
import { parseDuration, parseTime } from "../../parseValues";
import { actForRole, withRoleParams, type RoleArgs, type RoleOutcome } from "../../role/act";
import { requireNearHalt } from "../../role/irreversibleCalls";
import { openSession } from "../../session";
import { openRollup } from "../layer2";

interface HaltArgs extends RoleArgs {
  readonly start: string;
  readonly days: string;
}

withRoleParams(task("layer2:halt-moves", "Announces a halt of game moves on layer 2, which cannot be cancelled"))
  .addParam("start", "Time at which the halt begins: Unix seconds, or a time such as 2027-01-31T12:00:00Z")
  .addParam("days", "Length of the halt in days, at most 30")
  .setAction(async (args: HaltArgs, hre): Promise<RoleOutcome> => {
    const session = await openSession(hre, args);
    const from = parseTime("start", args.start);
    const to = from + parseDuration("days", args.days, "days") * DAY;
    const { rollup } = await openRollup(session);
    if (args.cancel !== true) await requireNearHalt(session, from);
    const call = {
      to: await rollup.getAddress(),
      data: rollup.interface.encodeFunctionData("setMovesHalt", [from, to]),
    };
    const what = `Halt moves on layer 2 from ${formatTime(from)} until ${formatTime(to)}`;
    return actForRole({ session, args, deploymentFile: await loadDeployed(session) }, what, call);
  });
