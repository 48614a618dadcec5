import type { TransactionReceipt } from "ethers";
import { DeploymentError } from "../deploymentError";
import type { Fees } from "./gasPrice";
import { TransactionRejected, sendOnce, type SendOptions } from "./sendOnce";

export interface Sending extends SendOptions {
  /** Number of confirmations to wait for. */
  readonly confirmations: number;
  /** Returns the gas fees to offer. If omitted, the signer chooses them. */
  readonly fees?: () => Promise<Fees>;
}

const TIMEOUT_MS = 10 * 60_000;

/** Sends a transaction and waits for its confirmations. Throws if it is rejected for good or reverts. */
export async function sendAndWait(
  sending: Sending,
  step: string,
  transaction: { readonly to: string; readonly data: string },
): Promise<TransactionReceipt> {
  const { signer, provider, confirmations, pollMs, fees } = sending;
  const request = { ...transaction, ...(await fees?.()), nonce: await signer.getNonce("pending") };
  const { hash } = await sendOnce(sending, request).catch((error: unknown) => {
    throw error instanceof TransactionRejected ? explained(step, error) : error;
  });
  // Poll directly, because ethers only polls every 4 seconds.
  const receipt = await until(
    pollMs,
    async () => {
      const found = await provider.getTransactionReceipt(hash);
      if (found === null || confirmations === 1) return found ?? undefined;
      return (await provider.getBlockNumber()) - found.blockNumber + 1 >= confirmations ? found : undefined;
    },
    `${step}: the transaction ${hash} was not mined within 10 minutes. Run the command again once it is mined.`,
  );
  if (receipt.status !== 1) throw new DeploymentError(`${step}: the transaction ${hash} reverted`);
  return receipt;
}

/** Waits for transactions that an earlier run left pending, so that they are not sent and paid for twice. */
export async function awaitPending({ signer, provider, pollMs }: Sending): Promise<void> {
  const account = await signer.getAddress();
  await until(
    pollMs,
    async () => {
      const mined = await provider.getTransactionCount(account, "latest");
      const sent = await provider.getTransactionCount(account, "pending");
      return sent <= mined ? true : undefined;
    },
    `${account} still has pending transactions after 10 minutes. Run the command again once they are mined ` +
      `or replaced.`,
  );
}

async function until<Result>(pollMs: number, look: () => Promise<Result | undefined>, late: string): Promise<Result> {
  const deadline = performance.now() + TIMEOUT_MS;
  for (;;) {
    const found = await look();
    if (found !== undefined) return found;
    if (performance.now() > deadline) throw new DeploymentError(late);
    await new Promise((resolve) => setTimeout(resolve, pollMs));
  }
}

const ADVICE: Partial<Record<TransactionRejected["kind"], string>> = {
  nonceUsed:
    "Another transaction from this account used the same nonce. Make sure that no other deployment is " +
    "running, then try again.",
  underpriced: "Set GAS_PRICE to the price that the RPC endpoint requires, in gwei.",
  insufficientFunds: "Fund the deployer account, then try again.",
};

function explained(step: string, { kind, message, cause }: TransactionRejected): DeploymentError {
  const advice = ADVICE[kind] ?? "Repeating it did not help. Run the command again later, or use another RPC endpoint.";
  const options = { cause, ...(kind === "underpriced" && { key: "GAS_PRICE" }) };
  return new DeploymentError(`${step}: the RPC endpoint rejected the transaction (${message}). ${advice}`, options);
}
