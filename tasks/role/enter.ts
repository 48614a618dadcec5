import { task } from "hardhat/config";
import type { DecisionRecord } from "../../deploy/deploymentFile/deploymentFile";
import { TaskError } from "../taskError";
import { withExplainedErrors, openSession } from "../session";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { enterTransaction } from "./enterDecision";

interface EnterArgs extends CommonArgs {
  readonly transaction: string;
}

withCommonParams(task("role:enter", "Enters into the record what a transaction of a role's holder decided"))
  .addParam("transaction", "Its hash")
  .setAction(async (args: EnterArgs, hre): Promise<DecisionRecord> => {
    const session = await openSession(hre, args);
    const { transaction } = args;
    if (!/^0x[0-9a-fA-F]{64}$/.test(transaction))
      throw new TaskError(`--transaction ${transaction}: not a hash of 32 bytes`);
    const decision = await withExplainedErrors(session, () => enterTransaction(session, transaction));
    if (decision === undefined)
      throw new TaskError(`--transaction ${transaction}: decided nothing that verify:state reads`);
    session.say(`entered in ${session.deploymentPath}:`);
    for (const { contract, event, args: values } of decision.events) {
      session.say(`  ${contract}: ${event} ${JSON.stringify(values)}`);
    }
    return decision;
  });
