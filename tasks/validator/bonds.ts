import type { ContractTypes } from "../../deploy/contracts";
import { TaskError } from "../taskError";
import { openDeployment } from "../openDeployment";
import type { Session } from "../session";

/** The Delegation contract and the COS token. */
export interface Bonds {
  readonly delegation: ContractTypes["Delegation"];
  readonly cos: ContractTypes["COSToken"];
  readonly address: string;
}

export async function openBonds(session: Session): Promise<Bonds> {
  const { delegation, token } = await openDeployment(session);
  if (delegation === undefined || token === undefined) {
    throw new TaskError("This chain has no validators to delegate to. Set --network to the home chain.");
  }
  return { delegation, cos: token.cos, address: await delegation.getAddress() };
}
