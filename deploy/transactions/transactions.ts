import { setTimeout as delay } from "node:timers/promises";
import type { Signer, TransactionReceipt } from "ethers";
import { announceWait } from "../../sdk/announceWait";
import { POLL_MS, TIMEOUT_MS, UnconfirmedError, type WaitOptions } from "../../sdk/chain/awaitReceipt";
import { DeploymentError } from "../deploymentError";
import { TransactionRejected, type SendOptions } from "../../sdk/chain/broadcaster";
import { providerOf, sendAndConfirm, type Request } from "../../sdk/chain/sendAndConfirm";

/**
 * Calls {@link sendAndConfirm} for one step of a command that resumes when it is run again.
 * @throws `DeploymentError` that names the step and says how to resume, if the transaction does not succeed.
 */
export function sendStep(
  signer: Signer,
  step: string,
  request: Request,
  options: SendOptions = {},
): Promise<TransactionReceipt> {
  return sendAndConfirm(signer, request, { needsFinality: false, ...options }).catch((error: unknown) => {
    if (error instanceof TransactionRejected) throw rejected(step, error);
    if (!(error instanceof UnconfirmedError)) throw error;
    throw new DeploymentError(`${step}: ${error.message} ${OUTCOME_ADVICE[error.outcome]}`, { cause: error });
  });
}

/**
 * Waits for transactions that an earlier run left pending, so that they are not sent and paid for twice.
 * @throws `DeploymentError` if some are still pending at the deadline.
 */
export async function awaitPending(signer: Signer, options: WaitOptions = {}): Promise<void> {
  const provider = providerOf(signer);
  const account = await signer.getAddress();
  const isSettled = async (): Promise<true | undefined> => {
    const sent = await provider.getTransactionCount(account, "pending");
    return sent <= (await provider.getTransactionCount(account, "latest")) || undefined;
  };
  await pollFor(`the pending transactions of ${account} to be mined`, isSettled, options);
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

const ONE_DEPLOYMENT = "Make sure that no other deployment is running, then try again.";

const OUTCOME_ADVICE: Readonly<Record<UnconfirmedError["outcome"], string>> = {
  reverted: "Look it up in a block explorer for the reason.",
  replaced: ONE_DEPLOYMENT,
  untraced: ONE_DEPLOYMENT,
  unknown: "Look it up in a block explorer, then run the command again. It does not repeat a step that was mined.",
};

const ADVICE: Partial<Record<TransactionRejected["kind"], string>> = {
  nonceUsed: `Another transaction from this account used the same nonce. ${ONE_DEPLOYMENT}`,
  underpriced: "Set GAS_PRICE to the price that the RPC endpoint requires, in gwei.",
  insufficientFunds: "Fund the sending account, then try again.",
};

function rejected(step: string, { kind, message, cause }: TransactionRejected): DeploymentError {
  const advice = ADVICE[kind] ?? "Repeating it did not help. Run the command again later, or use another RPC endpoint.";
  const options = { cause, ...(kind === "underpriced" && { key: "GAS_PRICE" }) };
  return new DeploymentError(`${step}: the RPC endpoint rejected the transaction (${message}). ${advice}`, options);
}
