import { formatEther } from "ethers";
import { task } from "hardhat/config";
import type { TokenContracts } from "../../deploy/deploymentFile/deployedContracts";
import { taskCommand } from "../../runtime/hints";
import { formatTime } from "../explain";
import { TaskError } from "../taskError";
import {
  actForRole,
  doneBefore,
  requireExecutable,
  withRoleParams,
  type RoleArgs,
  type RoleContext,
  type RoleOutcome,
} from "../role/act";
import { requireNearRoundEnd } from "../role/irreversibleCalls";
import { loadDeployed, openCOS } from "../openDeployment";
import { openSession } from "../session";
import { parseTime } from "../parseValues";
import { submit } from "../transactions/submit";
import { loadTree } from "./treeFile";
import { requireListed } from "../receivers";
import { followedBy } from "../dryRun/dryRun";

interface OpenArgs extends RoleArgs {
  readonly tree: string;
  readonly start: string;
  readonly end: string;
}

/**
 * Outcomes of the two transactions that open an airdrop round. `approval` is the vault's token approval, and is
 * undefined if none was needed. `opening` is the call that opens the round and spends the approval.
 */
export interface OpenResult {
  readonly approval: RoleOutcome | undefined;
  readonly opening: RoleOutcome;
}

withRoleParams(task("airdrop:open", "Opens an airdrop round and funds it with the total of its Merkle tree"))
  .addParam("tree", "Path of the tree file that airdrop:build wrote")
  .addParam("start", "Time at which claims open: Unix seconds, or a time such as 2027-01-31T12:00:00Z")
  .addParam("end", "Time at which claims close, in the same format. Unclaimed COS can then be returned to the vault")
  .setAction(async (args: OpenArgs, hre): Promise<OpenResult> => {
    const session = await openSession(hre, args);
    const start = parseTime("start", args.start);
    const end = parseTime("end", args.end);
    if (start >= end) throw new TaskError(`--end ${args.end}: the end must be later than --start.`);
    if (end <= (await session.time())) {
      throw new TaskError(`--end ${args.end}: this time is in the past. Choose a future time.`);
    }
    const { root, entries } = await loadTree(args.tree);
    const { total } = entries;
    const token = await openCOS(session);
    const { cos, airdrop, airdropVault } = token;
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

    if (args.cancel !== true) await requireNearRoundEnd(session, end);
    const isListed = (account: string): boolean => entries.indexOf(account) !== undefined;
    if (args.cancel !== true) await requireListed(session, "tree", isListed);
    await followedBy([what], () => requireFunds(context, token, total));
    if (args.cancel !== true) await requireExecutable(context, what, call);
    let approval: RoleOutcome | undefined;
    if ((await cos.allowance(airdropVault, airdrop)) < total) {
      // Force a new approval, because an earlier round may have used an identical one for the same total.
      const anew = { ...context, args: { ...args, again: true } };
      approval = await followedBy([what], async () =>
        actForRole(anew, `Approve the airdrop contract to spend ${formatEther(total)} COS from its vault`, {
          to: await airdropVault.getAddress(),
          data: airdropVault.interface.encodeFunctionData("approve", [await cos.getAddress(), call.to, total]),
        }),
      );
    }
    const isFollowing = args.safe !== undefined || approval?.outcome === "printed";
    const opening = await actForRole({ ...context, isFollowing }, what, call);
    if (opening.outcome === "executed") session.say(`  round ${(await airdrop.roundCount()) - 1n} is open`);
    return { approval, opening };
  });

/** Makes sure that the airdrop vault holds `total`, and releases its vested COS into it if that is needed. */
async function requireFunds({ session, args }: RoleContext, token: TokenContracts, total: bigint): Promise<void> {
  const cos = await token.cos.getAddress();
  const wallet = token.reserves.airdrop;
  const held = await token.cos.balanceOf(token.airdropVault);
  if (held >= total || args.cancel === true) return;
  const vested = await wallet["releasable(address)"](cos);
  if (held + vested < total) {
    throw new TaskError(
      `Cannot fund the round: the list totals ${formatEther(total)} COS, but the airdrop vault holds ` +
        `${formatEther(held)} COS, and only ${formatEther(vested)} more has vested.`,
    );
  }
  if (args.safe !== undefined || (await session.signerAtHand()) === undefined) {
    throw new TaskError(
      "The round needs vested COS that is not in the airdrop vault yet. Release it from any account, and then run " +
        `this command again: ${taskCommand("vesting:release")} --network ${session.network} --group airdrop`,
    );
  }
  const data = wallet.interface.encodeFunctionData("release(address)", [cos]);
  const what = `Release ${formatEther(vested)} vested COS to the airdrop vault`;
  await submit(session, what, { to: await wallet.getAddress(), data, isRepeatable: true });
}
