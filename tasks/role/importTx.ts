import { task } from "hardhat/config";
import type { AdminTx } from "../../deploy/deploymentFile/deploymentFile";
import { TaskError } from "../taskError";
import { withExplainedErrors, openSession } from "../session";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { importAdminTxByHash } from "./importAdminTx";
import { isDryRun } from "../dryRun/dryRun";

interface ImportTxArgs extends CommonArgs {
  readonly transaction: string;
}

withCommonParams(task("role:import-tx", "Imports the changes made by an admin transaction into the deployment file"))
  .addParam("transaction", "Hash of the transaction")
  .setAction(async (args: ImportTxArgs, hre): Promise<AdminTx> => {
    const session = await openSession(hre, args);
    const { transaction } = args;
    if (!/^0x[0-9a-fA-F]{64}$/.test(transaction)) {
      throw new TaskError(
        `Invalid --transaction ${transaction}. Expected a transaction hash: 32 bytes of 0x-prefixed hex.`,
      );
    }
    const adminTx = await withExplainedErrors(session, () => importAdminTxByHash(session, transaction));
    if (adminTx === undefined) {
      throw new TaskError(
        `There is nothing to import: transaction ${transaction} changed no setting that verify:state checks.`,
      );
    }
    if (!isDryRun()) session.say(`imported into ${session.deploymentPath}:`);
    for (const { contract, event, args: values } of adminTx.events) {
      session.say(`  ${contract}: ${event} ${JSON.stringify(values)}`);
    }
    return adminTx;
  });
