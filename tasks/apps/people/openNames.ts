import type { ContractTypes } from "../../../deploy/contracts";
import { openDeployment } from "../../openDeployment";
import type { Session } from "../../session";
import { missingApplication } from "../../missingApplication";

/** Connects to the `Names` contract, and returns it with its address as `to`. */
export async function openNames(
  session: Session,
): Promise<{ readonly names: ContractTypes["Names"]; readonly to: string }> {
  const { names } = await openDeployment(session);
  if (names === undefined) throw missingApplication(session, "people");
  return { names, to: await names.getAddress() };
}
