import type { Provider, Signer, TransactionReceipt } from "ethers";
import { DeploymentError } from "../deploymentError";
import type { Fees } from "./gasPrice";

export interface Sending {
  readonly signer: Signer;
  readonly provider: Provider;
  /** Blocks that a transaction must be deep to count. */
  readonly confirmations: number;
  /** Milliseconds between two polls. */
  readonly pollMs: number;
  /** Gas price to offer; the signer decides where absent. */
  readonly fees?: () => Promise<Fees>;
}

const TIMEOUT_MS = 10 * 60_000;

/** Sends, waits until it is deep enough, and refuses in words what the endpoint refuses or the chain reverts. */
export async function sendAndWait(
  { signer, provider, confirmations, pollMs, fees }: Sending,
  step: string,
  transaction: { readonly to: string; readonly data: string },
): Promise<TransactionReceipt> {
  const offered = await fees?.();
  const { hash } = await signer.sendTransaction({ ...transaction, ...offered }).catch((error: unknown) => {
    throw rejectionOf(step, error) ?? error;
  });
  // Looks itself: ethers looks only once per 4 s.
  const receipt = await until(
    pollMs,
    async () => {
      const found = await provider.getTransactionReceipt(hash);
      if (found === null || confirmations === 1) return found ?? undefined;
      return (await provider.getBlockNumber()) - found.blockNumber + 1 >= confirmations ? found : undefined;
    },
    `${step}: the transaction ${hash} is not mined after 10 minutes: run again once it is`,
  );
  if (receipt.status !== 1) throw new DeploymentError(`${step}: the transaction ${hash} reverted`);
  return receipt;
}

/** Waits for what an earlier run has sent and did not see mined: sent again it would be paid twice. */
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
    `${account} has transactions that are not mined after 10 minutes: run again once they are, or have been replaced`,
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

/** Errors of nodes that reject a transaction, with the remedy; every client has its own words. */
const REJECTIONS: readonly { readonly said: RegExp; readonly key?: string; readonly advice: string }[] = [
  {
    said: /nonce too low|nonce has already been used|already known|replacement/i,
    advice: "another transaction of this account came first: let no other deployment run, then run again",
  },
  {
    said: /underpriced|gas price too low|below (the )?minimum/i,
    key: "GAS_PRICE",
    advice: "set it to what the endpoint asks for, in gwei",
  },
  { said: /insufficient funds/i, advice: "send the deployer more, then run again" },
];

function rejectionOf(step: string, error: unknown): DeploymentError | undefined {
  const reason = innermost(error);
  const known = REJECTIONS.find(({ said }) => said.test(reason));
  if (known === undefined) return undefined;
  const options = { cause: error, ...(known.key === undefined ? {} : { key: known.key }) };
  return new DeploymentError(`${step}: the endpoint refuses (${reason}): ${known.advice}`, options);
}

/** The node's own words: libraries wrap them. */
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
