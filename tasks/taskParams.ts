import { types } from "hardhat/config";
import type { ConfigurableTaskDefinition, TaskDefinition } from "hardhat/types";
import { runOf, trackRun, type TaskRun } from "./taskRun";
import { commandOf } from "./taskCommand";
import { cleanText } from "../protocol/input/text";
import { JSON_FLAG_DESCRIPTION } from "../runtime/jsonOutput";
import { answering, type JsonShape } from "./jsonFlag";
import { runDry } from "./dryRun/runDry";

/** Parameters of every task. */
export interface CommonArgs {
  readonly deployment?: string;
  readonly from?: string;
  readonly nonce?: number;
  readonly yes?: boolean;
  readonly quiet?: boolean;
  readonly json?: boolean;
  readonly dryRun?: boolean;
}

/** Parameters of a task that needs an up-to-date build of the contracts. */
export interface BuildArgs extends CommonArgs {
  /** Skip compilation and use the existing build artifacts. */
  readonly noCompile?: boolean;
}

/** Parameters of a task that searches the logs for unexpected accounts. */
export interface LogArgs extends BuildArgs {
  readonly withoutLogs?: boolean;
}

/** Parameters of a task that reads only recent logs by default. */
export interface HistoryArgs extends CommonArgs {
  /** Read all logs since the deployment. */
  readonly all?: boolean;
}

/** Strips the invisible characters that come with an address, a hash or a signature that is copied from a page. */
function withCleanHex<Args>(args: Args): Args {
  const entries = Object.entries(args as object).map(([name, value]: [string, unknown]) => {
    const digits = typeof value === "string" ? /^0x([\da-f]{40,})$/i.exec(cleanText(value))?.[1] : undefined;
    return [name, digits === undefined ? value : `0x${digits}`];
  });
  return Object.fromEntries(entries) as Args;
}

/** A delegation of quota is a step without a hash. */
const lastHashOf = ({ mined, lastDeployed }: TaskRun): string | undefined =>
  mined.findLast(({ hash }) => hash.startsWith("0x"))?.hash ?? lastDeployed;

/** Adds the parameters of {@link CommonArgs} to a task. */
export function withCommonParams(
  definition: ConfigurableTaskDefinition,
  shape?: JsonShape,
): ConfigurableTaskDefinition {
  return withSessionParams(definition, shape)
    .addOptionalParam(
      "nonce",
      "Nonce of the first transaction. Use it to replace a pending transaction of which there is no record",
      undefined,
      types.int,
    )
    .addFlag("dryRun", "Show what would be sent and what it would cost, and change nothing");
}

/**
 * Adds the parameters of {@link CommonArgs} except `nonce` and `dryRun`, for a task that sends nothing. The action that is
 * set afterwards runs in {@link trackRun}.
 */
export function withSessionParams(
  definition: ConfigurableTaskDefinition,
  shape?: JsonShape,
): ConfigurableTaskDefinition {
  const setAction = definition.setAction.bind(definition);
  definition.setAction = (action) =>
    setAction((given, hre, runSuper) => {
      const args = withCleanHex(given);
      const command = commandOf(definition as TaskDefinition, args);
      let run: TaskRun | undefined;
      const act = (): Promise<unknown> => {
        run = runOf(hre);
        return action(args, hre, runSuper);
      };
      return answering(
        args,
        () => trackRun(hre, command, args.dryRun === true ? () => runDry(act, args.quiet === true) : act),
        shape,
        () => run && lastHashOf(run),
      );
    });
  return definition
    .addOptionalParam(
      "deployment",
      "Path of the deployment file (default: the path set in the environment, or " +
        "deploy/deployments/<network>.json)",
    )
    .addOptionalParam(
      "from",
      "Sending account, as an address, a name or an index (default: the first account)",
      undefined,
      types.string,
    )
    .addFlag("yes", "Skip the confirmation prompt on a live network")
    .addFlag("quiet", "Print only errors")
    .addFlag("json", JSON_FLAG_DESCRIPTION);
}

/** Adds the parameter of {@link LogArgs} to a task. */
export function withLogParam(definition: ConfigurableTaskDefinition): ConfigurableTaskDefinition {
  return definition.addFlag(
    "withoutLogs",
    "Continue if the RPC endpoint does not serve logs. Unexpected accounts are then not detected",
  );
}
