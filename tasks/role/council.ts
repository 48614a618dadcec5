import { task } from "hardhat/config";
import { GUARDIAN_ROLE, PAUSER_ROLE } from "../../deploy/roles/roles";
import { formatTime } from "../explain";
import { openDeployment } from "../openDeployment";
import { openSession, withExplainedErrors, type Session } from "../session";
import { TaskError } from "../taskError";
import { rehearse } from "../transactions/submit";
import { sendAndImport } from "./importAdminTx";
import { printStep, withSafeParam, type SafeArgs } from "./print";
import type { Manager } from "./roleMember";

/** Whether the task sent the council's transaction, or printed it for the council to send. */
export type CouncilOutcome = "executed" | "printed";

type AccountArgs = SafeArgs & { readonly account?: string };

const PROPOSALS_STAY =
  "This cancels only calls that are scheduled in the access manager. A governance proposal without any, such as a " +
  "grant, stays queued. Cancel it with govern:cancel.";

withSafeParam(
  task("council:cancel-all", "Cancels every call that an account has scheduled. For the security council"),
  "outcome",
)
  .addOptionalParam("by", "The account that scheduled the calls. Defaults to the multisig")
  .setAction(async (args: SafeArgs & { readonly by?: string }, hre): Promise<CouncilOutcome> => {
    const session = await openSession(hre, args);
    const { accessManager: manager, deploymentFile } = await openDeployment(session);
    const by = await session.account("by", args.by ?? deploymentFile.roleMembers?.multisig ?? "");
    if (args.by !== undefined) session.say(PROPOSALS_STAY);
    const data = manager.interface.encodeFunctionData("cancelAll", [by]);
    return actAsCouncil(session, args, manager, { what: `Cancel every call that ${by} has scheduled`, data });
  });

withSafeParam(
  task(
    "council:suspend",
    "Cancels an account's scheduled calls, and stops it from scheduling more for 90 days. Run it again to renew the " +
      "suspension. For the security council",
  ),
  "outcome",
)
  .addOptionalParam("account", "The account to suspend. Defaults to the multisig")
  .setAction(async (args: AccountArgs, hre): Promise<CouncilOutcome> => {
    const session = await openSession(hre, args);
    const { accessManager: manager, deploymentFile } = await openDeployment(session);
    const account = await session.account("account", args.account ?? deploymentFile.roleMembers?.multisig ?? "");
    if (args.account !== undefined) session.say(PROPOSALS_STAY);
    const what = `Suspend ${account} for 90 days, or until the council's term ends if that is sooner`;
    const data = manager.interface.encodeFunctionData("suspend", [account]);
    return actAsCouncil(session, args, manager, { what, data });
  });

withSafeParam(
  task("council:lift-suspension", "Lets a suspended account schedule calls again. For the security council"),
  "outcome",
)
  .addOptionalParam("account", "The suspended account. Defaults to the multisig")
  .setAction(async (args: AccountArgs, hre): Promise<CouncilOutcome> => {
    const session = await openSession(hre, args);
    const { accessManager: manager, deploymentFile } = await openDeployment(session);
    const account = await session.account("account", args.account ?? deploymentFile.roleMembers?.multisig ?? "");
    if ((await manager.suspendedUntil(account)) <= (await session.time())) {
      throw new TaskError(`${account} is not suspended. Run \`roles\` to list the suspended role members.`);
    }
    const data = manager.interface.encodeFunctionData("liftSuspension", [account]);
    return actAsCouncil(session, args, manager, { what: `Lift the suspension of ${account}`, data });
  });

withSafeParam(
  task("council:revoke-guardian", "Revokes a guardian's roles immediately. For the security council"),
  "outcome",
)
  .addOptionalParam("account", "The guardian. Defaults to the one that the deployment appointed")
  .setAction(async (args: AccountArgs, hre): Promise<CouncilOutcome> => {
    const session = await openSession(hre, args);
    const { accessManager: manager, deploymentFile } = await openDeployment(session);
    const account = await session.account("account", args.account ?? deploymentFile.roleMembers?.guardian ?? "");
    const roles = await Promise.all([GUARDIAN_ROLE, PAUSER_ROLE].map((role) => manager.getAccess(role, account)));
    if (roles.every(({ since }) => since === 0n)) {
      throw new TaskError(
        `${account} has neither the GUARDIAN nor the PAUSER role. Run \`roles\` to find the current guardian, and ` +
          "pass it with --account.",
      );
    }
    const data = manager.interface.encodeFunctionData("revokeGuardian", [account]);
    return actAsCouncil(session, args, manager, { what: `Revoke the roles of the guardian ${account}`, data });
  });

/** Sends a call to the access manager if the sender is the security council, and prints it for the council otherwise. */
function actAsCouncil(
  session: Session,
  args: SafeArgs,
  manager: Manager,
  { what, data }: { readonly what: string; readonly data: string },
): Promise<CouncilOutcome> {
  return withExplainedErrors(session, async () => {
    const council = await manager.council();
    const expiresAt = await manager.councilExpiresAt();
    if (expiresAt <= (await session.time()) || BigInt(council) === 0n) {
      throw new TaskError(
        "This chain has no security council, or its term has ended. ADMIN can appoint one with role:call " +
          "--function appointCouncil.",
      );
    }
    const call = { to: await manager.getAddress(), data };
    const signer = args.safe === undefined ? await session.signerAtHand() : undefined;
    if (signer?.address === council) {
      await sendAndImport(session, what, call);
      return "executed";
    }
    await rehearse(session, council, call);
    const who = `the security council ${council} (until ${formatTime(expiresAt)})`;
    await printStep(session, args, { what, who, account: council, when: "calls now", call });
    return "printed";
  });
}
