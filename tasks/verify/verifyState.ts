import { task } from "hardhat/config";
import type { Finding } from "../../deploy/finding";
import { checkedOut } from "../../deploy/deploymentFile/origin";
import { verifyState } from "../../deploy/verify/verifyState";
import { networkParameters } from "../networkParameters";
import { TaskError } from "../taskError";
import { acceptWithoutLogs, withExplainedErrors, openBuildSession } from "../session";
import { loadDeployed } from "../openDeployment";
import { withCommonParams, withLogParam, type LogArgs } from "../taskParams";
import { compilationsOf } from "../artifacts";

interface VerifyArgs extends LogArgs {
  readonly cached?: boolean;
}

const MARKS = { same: "ok", different: "DIFFERS", unknown: "unknown" } as const;

withLogParam(
  withCommonParams(
    task("verify:state", "Compares the on-chain state with the deployment parameters, and fails if they differ"),
    "findings",
  ),
)
  .addFlag("noCompile", "Skip compilation and use the existing artifacts")
  .addFlag("cached", "Request only the logs that are newer than the last complete scan of the same RPC endpoint")
  .setAction(async (args: VerifyArgs, hre): Promise<readonly Finding[]> => {
    const session = await openBuildSession(hre, args);
    const deploymentFile = await loadDeployed(session);
    const parameters = await networkParameters(session);
    const { provider, history, artifacts } = session;
    const compilations = compilationsOf(hre);
    const commit = await checkedOut();
    const sources = { provider, history, isCached: args.cached === true, artifacts, compilations };
    const reading = withExplainedErrors(session, () =>
      verifyState({ ...sources, parameters, deploymentFile, ...(commit && { commit }) }),
    );
    const findings = await session.waitFor("the contracts' state and history from the chain", reading);

    const width = Math.max(...findings.map(({ subject }) => subject.length));
    for (const each of findings) {
      const compared = each.verdict === "same" ? each.found : difference(each);
      session.say(`${MARKS[each.verdict].padEnd(8)} ${each.subject.padEnd(width)} ${compared}`);
    }
    await session.said();
    const different = findings.filter(({ verdict }) => verdict === "different");
    if (different.length > 0) {
      const list = different.map((each) => `${each.subject}: ${difference(each)}`);
      const isNamed = different.some(({ transaction }) => transaction !== undefined);
      const advice = isNamed
        ? "\nIf a change was intended, import its transaction: role:import-tx --transaction 0x…"
        : "";
      throw new TaskError(`${different.length} of ${findings.length} values differ:\n${list.join("\n")}${advice}`);
    }
    const unseen = findings.filter(({ verdict }) => verdict === "unknown").map(({ subject }) => subject);
    if (unseen.length > 0) acceptWithoutLogs(session, args, unseen.join(", "));
    session.say(`${findings.length - unseen.length} values checked, none differs`);
    await session.said();
    return findings;
  });

function difference({ expected, found, transaction }: Finding): string {
  return `expected ${expected}, found ${found}${transaction === undefined ? "" : `, set by ${transaction}`}`;
}
