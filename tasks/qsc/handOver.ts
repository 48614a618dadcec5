import { task } from "hardhat/config";
import { symbolOf } from "../currency";
import { formatTime } from "../explain";
import { openDeployment } from "../openDeployment";
import { actForRole, executionWindowOf, type RoleContext } from "../role/act";
import { withSafeParam, type SafeArgs } from "../role/print";
import { openSession } from "../session";
import { TaskError } from "../taskError";
import { actForTokenRole } from "./actForTokenRole";
import { openBridgedToken, type Bridge } from "./openBridge";
import { tokenCommand } from "./tokenMembers";
import { roleIdOf } from "./tokenRole";
import { followedBy } from "../dryRun/dryRun";

interface HandOverArgs extends SafeArgs {
  readonly token: string;
}

interface Handover {
  readonly context: RoleContext;
  readonly lockbox: Bridge;
  /** The lockbox, as messages name it. */
  readonly name: string;
  readonly manager: string;
}

withSafeParam(
  task(
    "qsc:hand-over",
    "Hands a lockbox's admin and linker roles to the AccessManager, so that their calls have ADMIN's delay. Run it " +
      "again after that delay",
  ),
)
  .addParam("token", "Address or symbol of the token, or the address of its lockbox")
  .setAction(async (args: HandOverArgs, hre): Promise<{ readonly isDone: boolean }> => {
    const session = await openSession(hre, args);
    const { token, bridge: lockbox } = await openBridgedToken(session, args.token);
    if (token === lockbox) throw new TaskError(`--token ${args.token} is a QSC, which has no lockbox.`);
    const { accessManager, deploymentFile } = await openDeployment(session);
    const manager = await accessManager.getAddress();
    const name = `the lockbox of ${await symbolOf(token)}`;
    const admin = await lockbox.defaultAdmin();
    if (admin !== manager) {
      // The manager accepts the role only after calls that may still be waiting in a Safe, so it cannot be simulated.
      const later = { isFollowing: true, isPreparedLater: true };
      const context = { session, args: { ...args, again: true }, deploymentFile, ...later };
      await followedBy([`Accept the admin role of ${name}`], () =>
        offerRoles({ context, lockbox, name, manager }, admin),
      );
      await acceptAdminRole({ context, lockbox, name, manager });
    }
    const isDone = (await lockbox.defaultAdmin()) === manager;
    if (isDone) session.say(`the AccessManager is the admin of ${name}`);
    return { isDone };
  });

/** Makes those of the present admin's calls that are still missing. */
async function offerRoles({ context, lockbox, name, manager }: Handover, admin: string): Promise<void> {
  const { session, deploymentFile } = context;
  if (admin !== deploymentFile.roleMembers?.guardian && (await lockbox.hasRole(roleIdOf("pauser"), admin))) {
    throw new TaskError(
      `The admin ${admin} is also a pauser, so it could still close ${name} at once. Move that role first:\n` +
        `  ${tokenCommand(session, "qsc:grant", lockbox)} --role pauser --account 0x…\n` +
        `  ${tokenCommand(session, "qsc:revoke", lockbox)} --role pauser --account ${admin}`,
    );
  }
  const steps: { readonly what: string; readonly data: string }[] = [];
  const linker = roleIdOf("linker");
  if (await lockbox.hasRole(linker, admin)) {
    if (!(await lockbox.hasRole(linker, manager))) {
      const grant = lockbox.interface.encodeFunctionData("grantRole", [linker, manager]);
      steps.push({ what: `Grant the linker role of ${name} to the AccessManager`, data: grant });
    }
    const revoke = lockbox.interface.encodeFunctionData("revokeRole", [linker, admin]);
    steps.push({ what: `Revoke the linker role of ${name} from ${admin}`, data: revoke });
  }
  if ((await lockbox.pendingDefaultAdmin()).newAdmin !== manager) {
    const offer = lockbox.interface.encodeFunctionData("beginDefaultAdminTransfer", [manager]);
    steps.push({ what: `Offer the admin role of ${name} to the AccessManager`, data: offer });
  }
  for (const [position, { what, data }] of steps.entries()) {
    const later = steps.slice(position + 1).map((step) => step.what);
    await followedBy(later, () => actForTokenRole(context, lockbox, ["admin"], what, data));
  }
}

/** Schedules the manager's call, or executes it once both the manager's delay and the lockbox's have passed. */
async function acceptAdminRole({ context, lockbox, name }: Handover): Promise<void> {
  const { session } = context;
  const what = `Accept the admin role of ${name}`;
  const data = lockbox.interface.encodeFunctionData("acceptDefaultAdminTransfer");
  const call = { to: await lockbox.getAddress(), data };
  const { readyAt } = await executionWindowOf(context, what, call);
  const { schedule } = await lockbox.pendingDefaultAdmin();
  if (readyAt !== 0n && readyAt <= schedule && (await session.time()) <= schedule) {
    session.say(`the admin role of ${name} can be accepted after ${formatTime(schedule)}; run this command again then`);
    return;
  }
  await actForRole(context, what, call);
}
