import { task } from "hardhat/config";
import type { DeployedContracts } from "../../deploy/deploymentFile/deployedContracts";
import { openDeployment } from "../openDeployment";
import { openSession, withExplainedErrors, type Session } from "../session";
import { TaskError } from "../taskError";
import { withCommonParams, type HistoryArgs } from "../taskParams";
import { showPending, type PendingCall } from "./showPending";

withCommonParams(
  task("role:pending", "Lists the calls that role members have scheduled, and when each can be executed"),
  "calls",
)
  .addFlag("all", "Search all logs since the deployment, to also find old calls that were scheduled for a later date")
  .setAction(async (args: HistoryArgs, hre): Promise<readonly PendingCall[]> => {
    const session = await openSession(hre, args);
    const deployment = await openDeployment(session);
    const listing = withExplainedErrors(session, () => listPending(session, deployment, args.all === true));
    return session.waitFor("the search for scheduled calls in the logs", listing);
  });

/** Prints the pending calls, and throws if the list is incomplete. */
export async function listPending(
  session: Session,
  deployment: DeployedContracts,
  all: boolean,
): Promise<readonly PendingCall[]> {
  const { calls, unknown } = await showPending(session, deployment, all);
  if (unknown !== undefined) throw new TaskError(unknown);
  return calls;
}
