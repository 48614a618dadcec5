import type { Provider, Signer, TransactionReceipt } from "ethers";
import { DeploymentError } from "../deploymentError";
import type { Fees } from "./gasPrice";

export interface Sending {
  readonly signer: Signer;
  readonly provider: Provider;
  /** Number of confirmations to wait for. */
  readonly confirmations: number;
  /** Milliseconds between two polls. */
  readonly pollMs: number;
  /** Returns the gas fees to offer. If omitted, the signer chooses them. */
  readonly fees?: () => Promise<Fees>;
}

const TIMEOUT_MS = 10 * 60_000;

/** Sends a transaction and waits for its confirmations. Throws if it is rejected or reverts. */
export async function sendAndWait(
  { signer, provider, confirmations, pollMs, fees }: Sending,
  step: string,
  transaction: { readonly to: string; readonly data: string },
): Promise<TransactionReceipt> {
  const offered = await fees?.();
  const { hash } = await signer.sendTransaction({ ...transaction, ...offered }).catch((error: unknown) => {
    throw rejectionOf(step, error) ?? error;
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
      const [mined, sent] = [
        await provider.getTransactionCount(account, "latest"),
        await provider.getTransactionCount(account, "pending"),
      ];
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

/** Known transaction rejections and their remedies. The wording varies between node clients. */
const REJECTIONS: readonly { readonly said: RegExp; readonly key?: string; readonly advice: string }[] = [
  {
    said: /nonce too low|nonce has already been used|already known|replacement/i,
    advice:
      "Another transaction from this account used the same nonce. Make sure that no other deployment is " +
      "running, then try again.",
  },
  {
    said: /underpriced|gas price too low|below (the )?minimum/i,
    key: "GAS_PRICE",
    advice: "Set GAS_PRICE to the price that the RPC endpoint requires, in gwei.",
  },
  { said: /insufficient funds/i, advice: "Fund the deployer account, then try again." },
];

function rejectionOf(step: string, error: unknown): DeploymentError | undefined {
  const reason = innermost(error);
  const known = REJECTIONS.find(({ said }) => said.test(reason));
  if (known === undefined) return undefined;
  const options = { cause: error, ...(known.key === undefined ? {} : { key: known.key }) };
  return new DeploymentError(
    `${step}: the RPC endpoint rejected the transaction (${reason}). ${known.advice}`,
    options,
  );
}

/** Extracts the node's original error message, which libraries wrap in their own errors. */
export function innermost(error: unknown): string {
  const {
    error: cause,
    info,
    message,
  } = error as {
    readonly error?: unknown;
    readonly info?: { readonly error?: unknown };
    readonly message?: string;
  };
  const inner = cause ?? info?.error;
  return inner == null ? String(message ?? error) : innermost(inner);
}
