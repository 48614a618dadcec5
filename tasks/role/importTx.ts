import { task } from "hardhat/config";
import type { AdminTx } from "../../deploy/deploymentFile/deploymentFile";
import { TaskError } from "../taskError";
import { withExplainedErrors, openSession } from "../session";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { importAdminTxByHash } from "./importAdminTx";

interface ImportTxArgs extends CommonArgs {
  readonly transaction: string;
}

withCommonParams(task("role:import-tx", "Enters into the record what a transaction of a role's holder decided"))
  .addParam("transaction", "Its hash")
  .setAction(async (args: ImportTxArgs, hre): Promise<AdminTx> => {
    const session = await openSession(hre, args);
    const { transaction } = args;
    if (!/^0x[0-9a-fA-F]{64}$/.test(transaction))
      throw new TaskError(`--transaction ${transaction}: not a hash of 32 bytes`);
    const adminTx = await withExplainedErrors(session, () => importAdminTxByHash(session, transaction));
    if (adminTx === undefined)
      throw new TaskError(`--transaction ${transaction}: decided nothing that verify:state reads`);
    session.say(`entered in ${session.deploymentPath}:`);
    for (const { contract, event, args: values } of adminTx.events) {
      session.say(`  ${contract}: ${event} ${JSON.stringify(values)}`);
    }
    return adminTx;
  });
