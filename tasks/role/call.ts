import { task } from "hardhat/config";
import { TaskError } from "../taskError";
import { loadDeployed } from "../openDeployment";
import { openSession } from "../session";
import { actForRole, withRoleParams, type RoleArgs, type RoleOutcome } from "./act";
import { formatCall, callOf, restrictedFunctions, signatureOf, type RestrictedFunction } from "./functions";

interface RoleCallArgs extends RoleArgs {
  readonly contract?: string;
  readonly function?: string;
  readonly args: string;
}

withRoleParams(
  task(
    "role:call",
    "Makes a call that needs a role, or prints its next step for the holder; without --function lists all",
  ),
)
  .addOptionalParam("contract", "Its contract, such as Gateway")
  .addOptionalParam("function", "Its name, such as pauseLane")
  .addOptionalParam("args", "Its arguments, with commas between them and a struct or a list in […]", "")
  .addOptionalParam("by", "With --cancel: the account that scheduled it, as role:pending shows it")
  .setAction(async (args: RoleCallArgs, hre): Promise<RoleOutcome | readonly RestrictedFunction[]> => {
    const session = await openSession(hre, args);
    const deploymentFile = await loadDeployed(session);
    const all = await restrictedFunctions(deploymentFile, session.artifacts);
    const own = all.filter(({ contract }) => args.contract === undefined || contract === args.contract);
    if (own.length === 0) {
      const contracts = [...new Set(all.map(({ contract }) => contract))].join(", ");
      throw new TaskError(`--contract ${args.contract}: no account has a role for it; there are ${contracts}`);
    }
    if (args.function === undefined) {
      for (const [index, { contract, fragment, role }] of own.entries()) {
        if (role !== own[index - 1]?.role) session.say(`${role.name}: ${role.purpose}`);
        session.say(`  --contract ${contract} --function ${signatureOf(fragment)}`);
      }
      return own;
    }
    const [wanted, other] = own.filter(({ fragment }) => fragment.name === args.function);
    if (wanted === undefined) {
      const names = own.map(({ contract, fragment }) => `${contract}.${fragment.name}`).join(", ");
      throw new TaskError(`--function ${args.function}: no role of an account has it; there are ${names}`);
    }
    if (other !== undefined) {
      throw new TaskError(
        `--function ${args.function}: name --contract ${wanted.contract}, ${other.contract} or another one`,
      );
    }
    const call = callOf(wanted, args.args);
    return actForRole({ session, args, deploymentFile }, formatCall(wanted, call), call);
  });
