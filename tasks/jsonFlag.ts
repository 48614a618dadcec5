import type { ConfigurableTaskDefinition } from "hardhat/types";
import { JSON_FLAG_DESCRIPTION, withJsonOutput } from "../runtime/jsonOutput";

/**
 * How `--json` shows a task's result. A text is the key under which a number, a text or a list goes. A function
 * replaces a result that has too much or too little.
 */
export type JsonShape = string | ((result: never) => object);

function objectOf(result: unknown, shape: JsonShape): object {
  if (result === undefined) return {};
  const isObject = typeof result === "object" && result !== null && !Array.isArray(result);
  if (isObject && (typeof shape === "string" || "dryRun" in result)) return result;
  return typeof shape === "string" ? { [shape]: result } : shape(result as never);
}

/** Runs a task's action, and prints its result and its last transaction if `--json` is set. */
export async function answering<Result>(
  { json }: { readonly json?: boolean },
  action: () => Promise<Result>,
  shape: JsonShape = "result",
  lastHash: () => string | undefined = () => undefined,
): Promise<Result> {
  if (json !== true) return action();
  let result: Result | undefined;
  const run = async (): Promise<object> => {
    result = await action();
    return objectOf(result, shape);
  };
  await withJsonOutput(json, run, () => (lastHash() === undefined ? {} : { transaction: lastHash() }));
  return result as Result;
}

/** Adds `--json` to a task that opens no session. The action that is set afterwards runs in {@link answering}. */
export function withJsonFlag(definition: ConfigurableTaskDefinition, shape?: JsonShape): ConfigurableTaskDefinition {
  const setAction = definition.setAction.bind(definition);
  definition.setAction = (action) =>
    setAction((args, hre, runSuper) => answering(args, () => action(args, hre, runSuper), shape));
  return definition.addFlag("json", JSON_FLAG_DESCRIPTION);
}
