import { setTimeout as delay } from "node:timers/promises";
import type { Provider, Signer, TransactionReceipt } from "ethers";
import { announceWait } from "../../sdk/announceWait";
import { POLL_MS, TIMEOUT_MS, type WaitOptions } from "../../sdk/chain/awaitReceipt";
import { DeploymentError } from "../deploymentError";
import type { SendOptions } from "../../sdk/chain/broadcaster";
import { latestBlock } from "../../sdk/chain/freshReads";
import { sendAndConfirm, type Request } from "../../sdk/chain/sendAndConfirm";
import { RecordError } from "../../sdk/records/recordError";
import { explainFailure } from "../../sdk/records/sendFailure";
import type { StepSender } from "../../sdk/records/stepSender";

export interface Sending extends SendOptions {
  /** A command's sender for the signer's account. Without one, the transaction is not recorded. */
  readonly sender?: StepSender | undefined;
}

/**
 * Sends one step of a command that finds its remaining steps on the chain. It does not wait for finality.
 * @throws `DeploymentError` that names the step and says how to go on, if the transaction does not succeed.
 */
export async function sendStep(
  signer: Signer,
  step: string,
  request: Request,
  { sender, ...given }: Sending = {},
): Promise<TransactionReceipt> {
  const options = { needsFinality: false, ...given };
  try {
    return await (sender?.send(step, request, options) ?? sendAndConfirm(signer, request, options));
  } catch (cause) {
    const error = explainFailure(step, cause);
    throw error instanceof RecordError ? new DeploymentError(error.message, { cause: error.cause }) : error;
  }
}

/**
 * Waits until the latest block is finalized, and with it every step of this run and of earlier ones.
 * @throws `DeploymentError` at the deadline.
 */
export async function awaitFinality(provider: Provider, options: WaitOptions): Promise<void> {
  let head: number | undefined;
  const isFinal = async (): Promise<true | undefined> => {
    head ??= await latestBlock(provider);
    return ((await provider.getBlock("finalized"))?.number ?? 0) >= head || undefined;
  };
  await pollFor("the last transaction to be finalized", isFinal, options);
}

/**
 * Polls `read` through any errors until it returns a value, and says what it is waiting for if that takes long.
 * @throws `DeploymentError` at the deadline.
 */
export function pollFor<Result>(
  what: string,
  read: () => Promise<Result | undefined>,
  options: WaitOptions,
): Promise<Result> {
  const polling = pollSilently(what, read, options);
  return options.say === undefined ? polling : announceWait(what, polling, options.say);
}

async function pollSilently<Result>(
  what: string,
  read: () => Promise<Result | undefined>,
  { pollMs = POLL_MS, timeoutMs = TIMEOUT_MS }: WaitOptions,
): Promise<Result> {
  const deadline = performance.now() + timeoutMs;
  let cause: unknown;
  for (;;) {
    try {
      const found = await read();
      if (found !== undefined) return found;
    } catch (error) {
      cause = error;
    }
    if (performance.now() > deadline) {
      throw new DeploymentError(`Timed out waiting for ${what}. Run the command again to continue.`, { cause });
    }
    await delay(pollMs);
  }
}
