import { formatEther } from "ethers";
import { task } from "hardhat/config";
import { formatTime } from "../explain";
import { TaskError } from "../taskError";
import {
  actForRole,
  doneBefore,
  requireExecutable,
  withRoleParams,
  type RoleArgs,
  type RoleOutcome,
} from "../role/act";
import { loadDeployed, openCOS } from "../openDeployment";
import { openSession } from "../session";
import { parseTime } from "../parseValues";
import { loadTree } from "./treeFile";

interface OpenArgs extends RoleArgs {
  readonly tree: string;
  readonly start: string;
  readonly end: string;
}

/** The vault's approval, unless it is there already, and the opening that draws on it. */
export interface OpenResult {
  readonly approval: RoleOutcome | undefined;
  readonly opening: RoleOutcome;
}

withRoleParams(task("airdrop:open", "Opens an airdrop round, funded with what its tree sums to"))
  .addParam("tree", "File of airdrop:build")
  .addParam("start", "First second of claims: Unix seconds, or a time such as 2027-01-31T12:00:00Z")
  .addParam("end", "First second without claims, likewise; from then on the rest goes back to the vault")
  .setAction(async (args: OpenArgs, hre): Promise<OpenResult> => {
    const session = await openSession(hre, args);
    const [start, end] = [parseTime("start", args.start), parseTime("end", args.end)];
    if (start >= end) throw new TaskError(`--end ${args.end}: not after the start`);
    if (end <= (await session.time())) throw new TaskError(`--end ${args.end}: is over`);
    const { root, total, entries } = await loadTree(args.tree);
    const { cos, airdrop, airdropVault } = await openCOS(session);
    const context = { session, args, deploymentFile: await loadDeployed(session) };
    const what =
      `Open a round for ${entries.length} accounts, ${formatEther(total)} COS, from ${formatTime(start)} to ` +
      `${formatTime(end)}, root ${root}`;
    const call = {
      to: await airdrop.getAddress(),
      data: airdrop.interface.encodeFunctionData("openRound", [root, total, start, end]),
    };
    const done = await doneBefore(context, what, call);
    if (done !== undefined) return { approval: undefined, opening: done };

    const held = await cos.balanceOf(airdropVault);
    if (held < BigInt(total)) {
      throw new TaskError(`the list sums to ${formatEther(total)} COS, the airdrop's vault holds ${formatEther(held)}`);
    }
    if (args.cancel !== true) await requireExecutable(context, what, call);
    let approval: RoleOutcome | undefined;
    if ((await cos.allowance(airdropVault, airdrop)) < BigInt(total)) {
      // An earlier round may have had the same sum.
      const anew = { ...context, args: { ...args, again: true } };
      approval = await actForRole(anew, `Let the airdrop take ${formatEther(total)} COS from its vault`, {
        to: await airdropVault.getAddress(),
        data: airdropVault.interface.encodeFunctionData("approve", [await cos.getAddress(), call.to, total]),
      });
    }
    const isFollowing = args.safe !== undefined || approval?.outcome === "printed";
    const opening = await actForRole({ ...context, isFollowing }, what, call);
    if (opening.outcome === "executed") session.say(`  round ${(await airdrop.roundCount()) - 1n} is open`);
    return { approval, opening };
  });
