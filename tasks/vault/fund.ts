import { task } from "hardhat/config";
import { showCOS } from "../currency";
import { formatTime } from "../explain";
import { openCOS, openDeployment } from "../openDeployment";
import { parseAmount, parseTime } from "../parseValues";
import { actForRole, withRoleParams, type RoleArgs, type RoleOutcome } from "../role/act";
import { requireNearEnd } from "../role/irreversibleCalls";
import { openSession } from "../session";
import { TaskError } from "../taskError";

interface FundArgs extends RoleArgs {
  readonly pool: string;
  readonly amount: string;
  readonly until: string;
}

withRoleParams(task("vault:fund", "Adds COS from the ecosystem vault to a staking pool's rewards"))
  .addParam("pool", "Pool to fund: node for BNB stakes, or cos for COS stakes")
  .addParam("amount", "Amount of COS, such as 12.5")
  // A default from the chain could change between the runs for one call, and the last one would then fund again.
  .addParam("until", "End of the pool's rewards: Unix seconds, or a time such as 2027-01-31T12:00:00Z")
  .setAction(async (args: FundArgs, hre): Promise<RoleOutcome> => {
    const session = await openSession(hre, args);
    const amount = parseAmount("amount", args.amount, 18, "COS");
    const { cos, ecosystemVault: vault } = await openCOS(session);
    const { nodeStaking, cosStaking, deploymentFile } = await openDeployment(session);
    const pools = new Map(Object.entries({ node: nodeStaking, cos: cosStaking }));
    const pool = pools.get(args.pool);
    if (pool === undefined) throw new TaskError(`Invalid --pool ${args.pool}. Expected node or cos.`);
    const address = await pool.getAddress();
    const end = parseTime("until", args.until);
    if (args.cancel !== true) await requireNearEnd(session, address, end);
    const data = vault.interface.encodeFunctionData("fund", [await cos.getAddress(), address, amount, end]);
    const what = `Add ${showCOS(amount)} to the rewards of the ${args.pool} pool, which end at ${formatTime(end)}`;
    return actForRole({ session, args, deploymentFile }, what, { to: await vault.getAddress(), data });
  });
