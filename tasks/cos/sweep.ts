import { task } from "hardhat/config";
import { showCOS } from "../currency";
import { openNodes, openCosStaking } from "../openDeployment";
import { openSession } from "../session";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { discardIfReverting } from "../transactions/discardIfReverting";
import { submitAll, type PlannedCall } from "../transactions/submit";
import { openBonds } from "../validator/bonds";

withCommonParams(
  task("cos:sweep", "Returns the staking pools' undistributed COS rewards to the ecosystem vault"),
  "amount",
).setAction(async (args: CommonArgs, hre): Promise<bigint> => {
  const session = await openSession(hre, args);
  const { delegation, cos } = await openBonds(session);
  const pools = {
    nodes: (await openNodes(session)).pool,
    pledges: (await openCosStaking(session)).pool,
    bonds: delegation,
  };
  const calls: PlannedCall[] = [];
  for (const [name, pool] of Object.entries(pools)) {
    if (!(await pool.hasUndistributed())) continue;
    calls.push({ what: `Return the undistributed rewards of the "${name}" pool`, call: pool.prepareSweep() });
  }
  const vault = await delegation.ecosystemVault();
  const before = await cos.balanceOf(vault);
  await discardIfReverting(session, () => submitAll(session, calls));
  const returned = (await cos.balanceOf(vault)) - before;
  session.say(`  ${showCOS(returned)} returned to the ecosystem vault`);
  return returned;
});
