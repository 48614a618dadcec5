import type { ContractTypes } from "../../deploy/contracts";
import { DelegationClient } from "../../sdk/staking/delegationClient";
import { TaskError } from "../taskError";
import { addressesOf, openDeployment } from "../openDeployment";
import type { Session } from "../session";

/** The Delegation contract and the COS token. */
export interface Bonds {
  readonly delegation: DelegationClient;
  readonly cos: ContractTypes["COSToken"];
}

export async function openBonds(session: Session): Promise<Bonds> {
  const { delegation, token, deploymentFile } = await openDeployment(session);
  if (delegation === undefined || token === undefined) {
    throw new TaskError("This chain has no validators to delegate to. Set --network to the home chain.");
  }
  return { delegation: new DelegationClient(session.provider, addressesOf(deploymentFile)), cos: token.cos };
}
