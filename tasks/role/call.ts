import { ZeroAddress, dataSlice, getAddress } from "ethers";
import { task } from "hardhat/config";
import { checkCouncil } from "../../deploy/accountChecks";
import { AccountRules } from "../../deploy/parameters/accounts";
import { ROLLUP } from "../../protocol/abi/rollup";
import { requirePoster } from "../requirePoster";
import { networkParameters } from "../networkParameters";
import { TaskError } from "../taskError";
import { loadDeployed } from "../openDeployment";
import { openSession, withExplainedErrors, type Session } from "../session";
import {
  actForRole,
  doneBefore,
  executionWindowOf,
  withRoleParams,
  type RoleArgs,
  type RoleContext,
  type RoleOutcome,
} from "./act";
import { formatCall, callOf, restrictedFunctions, signatureOf, type RestrictedFunction } from "./functions";
import { requireCallReceiver } from "./callReceiver";
import { OWN_TASKS, requireNoOwnTask, reviewTypedCall } from "./irreversibleCalls";
import type { Call } from "../transactions/submit";

interface RoleCallArgs extends RoleArgs {
  readonly contract?: string;
  readonly function?: string;
  readonly args: string;
}

/** Continues a call that has been scheduled or executed. Returns undefined for any other. */
async function continueBegun(
  context: RoleContext,
  wanted: RestrictedFunction,
  args: string,
): Promise<RoleOutcome | undefined> {
  let call: Call;
  try {
    call = callOf(wanted, args);
  } catch {
    return undefined;
  }
  const what = formatCall(wanted, call);
  const { readyAt } = await executionWindowOf(context, what, call);
  return readyAt === 0n ? doneBefore(context, what, call) : actForRole(context, what, call);
}

function jsonOf(result: RoleOutcome | readonly RestrictedFunction[]): object {
  if ("outcome" in result) return result;
  const describe = ({ contract, address, fragment, role }: RestrictedFunction): object => ({
    contract,
    address,
    signature: signatureOf(fragment),
    role: role.name,
  });
  return { functions: result.map(describe) };
}

withRoleParams(
  task(
    "role:call",
    "Makes a call that requires a role, or prints the next step for the role member. Without --function, lists the " +
      "restricted functions",
  ),
  jsonOf,
)
  .addOptionalParam("contract", "Contract name, such as Gateway")
  .addOptionalParam("function", "Function name, such as pauseLane")
  .addOptionalParam("args", "Comma-separated function arguments. Enclose structs and arrays in square brackets", "")
  .addOptionalParam("by", "With --cancel: the account that scheduled the call, as shown by role:pending")
  .setAction(async (args: RoleCallArgs, hre): Promise<RoleOutcome | readonly RestrictedFunction[]> => {
    const session = await openSession(hre, args);
    const deploymentFile = await loadDeployed(session);
    const all = await restrictedFunctions(deploymentFile, session.artifacts);
    const own = all.filter(({ contract }) => args.contract === undefined || contract === args.contract);
    if (own.length === 0) {
      const contracts = [...new Set(all.map(({ contract }) => contract))].join(", ");
      throw new TaskError(
        `--contract ${args.contract} has no restricted functions that an account can call. Choose one of: ${contracts}`,
      );
    }
    if (args.function === undefined) {
      for (const [index, { contract, fragment, role }] of own.entries()) {
        if (role !== own[index - 1]?.role) session.say(`${role.name}: ${role.purpose}`);
        const ownTask = OWN_TASKS[`${contract}.${fragment.name}`];
        const note = ownTask === undefined ? "" : ` (use ${ownTask})`;
        session.say(`  --contract ${contract} --function ${signatureOf(fragment)}${note}`);
      }
      return own;
    }
    const [wanted, other] = own.filter(({ fragment }) => fragment.name === args.function);
    if (wanted === undefined) {
      const names = own.map(({ contract, fragment }) => `${contract}.${fragment.name}`).join(", ");
      throw new TaskError(
        `--function ${args.function} is not a restricted function that an account can call. Choose one of: ${names}`,
      );
    }
    if (other !== undefined) {
      throw new TaskError(
        `Several contracts have a function called ${args.function}. Choose one with --contract, such as ` +
          `${wanted.contract} or ${other.contract}.`,
      );
    }
    if (args.cancel !== true && `${wanted.contract}.${wanted.fragment.name}` in OWN_TASKS) {
      const continued = await continueBegun({ session, args, deploymentFile }, wanted, args.args);
      if (continued !== undefined) return continued;
      requireNoOwnTask(wanted);
    }
    const call = callOf(wanted, args.args);
    if (args.cancel !== true) await reviewTypedCall(session, wanted, call);
    if (args.cancel !== true) await requireCallReceiver(session, "args", wanted, call);
    if (wanted.fragment.name === "appointCouncil" && args.cancel !== true) {
      await reviewCouncil(session, deploymentFile.deployer, getAddress(dataSlice(call.data, 16)));
    }
    if (wanted.fragment.name === "setSequencer" && args.cancel !== true) {
      const [sequencer, admitted] = ROLLUP.decodeFunctionData("setSequencer", call.data);
      if (admitted) await requirePoster(session, sequencer);
    }
    return actForRole({ session, args, deploymentFile }, formatCall(wanted, call), call);
  });

/** Applies the deployment's checks to a new security council, because it cannot be removed for two years. */
async function reviewCouncil(session: Session, deployer: string, council: string): Promise<void> {
  if (council === ZeroAddress) return;
  const parameters = await networkParameters(session);
  const { descriptions, cautions } = await withExplainedErrors(session, () =>
    checkCouncil(session.provider, parameters, new AccountRules(deployer, parameters.live), council),
  );
  for (const description of descriptions) session.say(description);
  for (const caution of cautions) session.say(`  caution: ${caution}`);
}
