import { parseEther } from "ethers";
import type { Deployment } from "../../../deploy/deployment";
import { mined } from "../../../sdk/chain/mined";
import { AMPLE_GAS } from "../../economy";

const GRANTS_BUDGET = parseEther("1000000");

/** Gives the governor a budget for grants. The deployer can do this only before the handover. */
export async function fundGrants({ token, governor }: Deployment): Promise<void> {
  if (!token || !governor) throw new Error("This chain has no governor.");
  await mined(token.ecosystemVault.transfer(token.cos, governor, GRANTS_BUDGET, AMPLE_GAS));
}
