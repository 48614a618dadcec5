import type { ContractTypes } from "../../deploy/contracts";
import { openDeployment } from "../openDeployment";
import type { Session } from "../session";
import { TaskError } from "../taskError";

/** Opens `Names`; `to` is its address. */
export async function openNames(
  session: Session,
): Promise<{ readonly names: ContractTypes["Names"]; readonly to: string }> {
  const { names } = await openDeployment(session);
  if (names === undefined) throw new TaskError(`names are on the home chain, not on ${session.network}`);
  return { names, to: await names.getAddress() };
}
