import type { ContractTypes } from "../../../deploy/contracts";
import { openDeployment } from "../../openDeployment";
import type { Session } from "../../session";
import { TaskError } from "../../taskError";

/** Opens `Names`; `to` is its address. */
export async function openNames(
  session: Session,
): Promise<{ readonly names: ContractTypes["Names"]; readonly to: string }> {
  const { names } = await openDeployment(session);
  if (names === undefined)
    throw new TaskError(`The name service is not deployed on ${session.network}. Set --network to the home chain.`);
  return { names, to: await names.getAddress() };
}
