import type { Signer } from "ethers";
import { deployerOf } from "../../deploy/deploymentRun";
import type { DeploymentParameters } from "../../deploy/parameters";
import { StepSender } from "../../sdk/records/stepSender";
import type { Session } from "../session";
import type { TaskSigner } from "../signers/accounts";
import { involvingUser } from "../openSender";

/**
 * Returns the deployer's signer and its sender, which has settled whatever an earlier run left pending.
 *
 * The session's own sender cannot serve, because it does not read through the load-balanced provider, and in a trial it
 * belongs to the account that pays the funding.
 */
export async function openDeployer(
  session: Session,
  account: TaskSigner,
  parameters: DeploymentParameters,
  nonce: number | undefined,
): Promise<{ readonly signer: Signer; readonly sender: StepSender }> {
  session.record.continueFromChain();
  const { confirmations, pollMs } = parameters;
  const signer = deployerOf({ signer: account, parameters });
  // After a correction of the parameters, a transaction that was built from the old ones must not be sent again.
  const identity = JSON.stringify(parameters, (_key, value: unknown) =>
    typeof value === "bigint" ? `${value}` : value,
  );
  const sender = await StepSender.open({ line: "deploy", identity }, signer, {
    ...involvingUser({ ...session, signer: async () => account }),
    say: session.say,
    needsFinality: false,
    confirmations,
    pollMs,
    nonce,
  });
  return { signer, sender };
}
