import { task } from "hardhat/config";
import { connectContracts } from "../deploy/deploymentFile/deployedContracts";
import { readRoleTable, type RoleRow, type RoleTable } from "../deploy/roles/roleTable";
import { readSuspensions, type Suspension } from "../deploy/roles/suspensions";
import { formatTime } from "./explain";
import { networkParameters } from "./networkParameters";
import { TaskError } from "./taskError";
import { acceptWithoutLogs, withExplainedErrors, openSession } from "./session";
import { loadDeployed } from "./openDeployment";
import { withCommonParams, withLogParam, type LogArgs } from "./taskParams";

const MARKS = { same: "ok", extra: "EXTRA", missing: "MISSING", differs: "DIFFERS" } as const;
const HEAD = { role: "role", ability: "may call", member: "holder", delay: "delay" } as const;

withLogParam(
  withCommonParams(
    task(
      "roles",
      "Shows each role's members, functions and delay on chain. Fails if they differ from the expected roles",
    ),
  ),
)
  .addFlag("noCompile", "Skip compilation and use the existing build artifacts")
  .setAction(async (args: LogArgs, hre): Promise<RoleTable & { readonly suspensions: readonly Suspension[] }> => {
    const session = await openSession(hre, args);
    const deploymentFile = await loadDeployed(session);
    const parameters = await networkParameters(session);
    const { provider, history, artifacts, say } = session;
    const reading = withExplainedErrors(session, () =>
      readRoleTable({ provider, history, artifacts, parameters, deploymentFile }),
    );
    const table = await session.waitFor("the roles and their history from the chain", reading);
    const { rows, complete } = table;
    const { accessManager } = await connectContracts(deploymentFile, provider, artifacts);
    const members = rows.map(({ account }) => account).filter((account) => account !== "");
    const suspensions = await withExplainedErrors(session, () => readSuspensions(accessManager, provider, members));

    const width = (key: keyof typeof HEAD): number => Math.max(...[HEAD, ...rows].map((row) => row[key].length));
    const widths = { role: width("role"), ability: width("ability"), member: width("member") };
    const line = (mark: string, row: Omit<RoleRow, "verdict" | "account">): string =>
      `${mark.padEnd(7)} ${row.role.padEnd(widths.role)} ${row.ability.padEnd(widths.ability)} ` +
      `${row.member.padEnd(widths.member)} ${row.delay}`;
    say(line("", HEAD).trimEnd());
    for (const row of rows) say(line(MARKS[row.verdict], row).trimEnd());
    for (const { account, until } of suspensions) {
      say(`SUSPENDED: the security council has stopped ${account} from scheduling calls until ${formatTime(until)}`);
    }
    await session.said();

    const different = rows.filter(({ verdict }) => verdict !== "same");
    if (different.length > 0) {
      const list = different.map((row) => line(MARKS[row.verdict], row).trimEnd());
      throw new TaskError(
        `${different.length} of ${rows.length} role assignments differ from ` +
          `deploy/roles/roles.ts:\n${list.join("\n")}`,
      );
    }
    if (!complete) acceptWithoutLogs(session, args, "unexpected role members");
    say(`All ${rows.length} role assignments match deploy/roles/roles.ts and the deployment file`);
    await session.said();
    return { ...table, suspensions };
  });
