import type { ConfigurableTaskDefinition } from "hardhat/types";
import { withCommonParams, type CommonArgs } from "../taskParams";
import type { Session } from "../session";
import type { Call } from "../transactions/submit";
import { addToBatch } from "./safeBatch";
import type { JsonShape } from "../jsonFlag";
import { isDryRun } from "../dryRun/dryRun";

/** Parameters of a task whose call a Safe may have to make. */
export interface SafeArgs extends CommonArgs {
  /** Path of a Safe Transaction Builder file to add the call to. */
  readonly safe?: string;
}

/** Adds the parameters of {@link SafeArgs} to a task. */
export function withSafeParam(definition: ConfigurableTaskDefinition, shape?: JsonShape): ConfigurableTaskDefinition {
  return withCommonParams(definition, shape).addOptionalParam(
    "safe",
    "Instead of sending a transaction, add the next step to this Safe Transaction Builder file",
  );
}

/** A call that the task prints for another account to send. */
export interface PrintedStep {
  readonly what: string;
  /** The account that makes the call, with its role and delay, formatted for display. */
  readonly who: string;
  readonly account: string;
  /** When the call can be made, formatted for display, such as "calls now" or "can execute from … until …". */
  readonly when: string;
  readonly call: Call;
}

/**
 * Prints a call for the account that is allowed to make it. With `--safe`, it also adds the call to that Safe
 * Transaction Builder file.
 */
export async function printStep(session: Session, { safe }: SafeArgs, step: PrintedStep): Promise<void> {
  const { what, who, account, when, call } = step;
  const { provider, chainId } = session;
  await session.requireServed(call);
  session.say(`${what}\n  ${who} ${when}:\n    to ${call.to}\n    data ${call.data}`);
  if (safe === undefined) return;
  const { transactions } = await addToBatch(safe, { provider, chainId, safe: account }, what, call);
  if (isDryRun()) return;
  session.say(
    `  calls in ${safe}: ${transactions.length}; after the Safe has executed them, use a new file for further calls`,
  );
}
