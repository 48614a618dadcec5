import { types } from "hardhat/config";
import type { ConfigurableTaskDefinition } from "hardhat/types";

/** Parameters of every task. */
export interface CommonArgs {
  readonly deployment?: string;
  readonly from?: string;
  readonly nonce?: number;
  readonly yes?: boolean;
  readonly quiet?: boolean;
}

/** Parameters of a task that needs the present contracts. */
export interface BuildArgs extends CommonArgs {
  /** Take the contracts as they were compiled last. */
  readonly noCompile?: boolean;
}

/** Parameters of a task that searches the logs for unexpected accounts. */
export interface LogArgs extends BuildArgs {
  readonly withoutLogs?: boolean;
}

/** Adds the parameters of {@link CommonArgs} to a task. */
export function withCommonParams(definition: ConfigurableTaskDefinition): ConfigurableTaskDefinition {
  return withSessionParams(definition).addOptionalParam(
    "nonce",
    "Send only if this is the account's next nonce: repeats a run of whose transaction nobody said what became of it",
    undefined,
    types.int,
  );
}

/** The same but for `nonce`, which a task does not need that finds on the chain what it has sent before. */
export function withSessionParams(definition: ConfigurableTaskDefinition): ConfigurableTaskDefinition {
  return definition
    .addOptionalParam(
      "deployment",
      "File of the deployment's record; default: that of .env.example, or deploy/deployments/<network>.json",
    )
    .addOptionalParam(
      "from",
      "Account that sends, by address, name or index; default: the first one",
      undefined,
      types.string,
    )
    .addFlag("yes", "Do not ask before sending on a live network")
    .addFlag("quiet", "Print nothing but errors");
}

/** Adds the parameter of {@link LogArgs} to a task. */
export function withLogParam(definition: ConfigurableTaskDefinition): ConfigurableTaskDefinition {
  return definition.addFlag("withoutLogs", "Accept that the endpoint serves no logs: unexpected accounts are not seen");
}
