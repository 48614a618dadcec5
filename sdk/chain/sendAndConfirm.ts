import type { Provider, Signer, TransactionReceipt } from "ethers";
import { isBsc, isLocalChain } from "../../protocol/chains";
import { LOCAL_POLL_MS, POLL_MS, awaitReceipt } from "./awaitReceipt";
import { Broadcaster, type InFlight, type SendOptions } from "./broadcaster";
import { latestBlock, nonceAt } from "./freshReads";
import { kindOf } from "./signOrSend";
import { SignerNonces } from "./signerNonces";

/** A transfer, a call or a creation. The gas limit defaults to the estimate, and the nonce to the account's next one. */
export interface Request {
  /** Null to create a contract. */
  readonly to: string | null;
  readonly data?: string;
  /** In wei. */
  readonly value?: bigint;
  readonly gasLimit?: bigint;
  readonly nonce?: number;
}

/**
 * Sends one transaction at most once, and returns its receipt once it has succeeded. On BSC, it also waits until the
 * block is finalized. This is the sender of every program that is not a server.
 *
 * The broadcast is repeated while the endpoint does not respond, while its pool rejects the transaction for a temporary
 * reason, and if the pool drops it. A stuck transaction is replaced at the same nonce with higher fees, up to
 * `maxPrice`. A wallet that broadcasts by itself is asked only once.
 *
 * A command that can be killed and run again calls this through `CommandSender`, which records the transaction.
 * @throws `UnconfirmedError` if the transaction reverted or was replaced, or if its outcome is still unknown at the
 * deadline.
 * @throws `TransactionRejected` if the pool refused it. Any other error is the signer's, a failed simulation's or a
 * failed read's, and means that nothing was paid.
 */
export async function sendAndConfirm(
  signer: Signer,
  request: Request,
  given: SendOptions = {},
): Promise<TransactionReceipt> {
  const provider = providerOf(signer);
  const options = await withDefaults(provider, given);
  if (request.nonce !== undefined) return confirm(await start(signer, request, request.nonce, options));
  const nonces = SignerNonces.of(signer);
  const isLocal = isLocalChain((await provider.getNetwork()).chainId);
  let nonce: number | undefined;
  try {
    const started = await nonces.inTurn(async () => {
      nonce = nonces.take(await nonceAt(provider, await signer.getAddress(), "pending"));
      return start(signer, request, nonce, options);
    });
    const receipt = await confirm(started);
    if (!isLocal) nonces.noteMined(started.broadcaster.transaction.nonce);
    return receipt;
  } finally {
    if (nonce !== undefined) nonces.release(nonce);
  }
}

/**
 * Continues {@link sendAndConfirm} for a transaction that an earlier run has recorded.
 * @throws `UnconfirmedError` unless it succeeds, or the error of a failed read.
 */
export async function resumeSending(
  signer: Signer,
  transaction: InFlight,
  given: SendOptions,
): Promise<TransactionReceipt> {
  const provider = providerOf(signer);
  const options = await withDefaults(provider, given);
  const broadcaster = new Broadcaster(signer, provider, transaction, options);
  const isUsed = (await nonceAt(provider, transaction.from, "latest")) > transaction.nonce;
  const error = isUsed ? undefined : await broadcaster.resume();
  return confirm({ provider, broadcaster, error, options });
}

export function providerOf({ provider }: Signer): Provider {
  if (provider === null) throw new TypeError("The signer is not connected to a provider.");
  return provider;
}

/** Fills in the options that depend on the chain. */
export async function withDefaults(
  provider: Provider,
  options: SendOptions,
): Promise<SendOptions & Required<Pick<SendOptions, "pollMs" | "needsFinality">>> {
  const { pollMs, needsFinality } = options;
  if (pollMs !== undefined && needsFinality !== undefined) return { ...options, pollMs, needsFinality };
  const { chainId } = await provider.getNetwork();
  const defaultPollMs = isLocalChain(chainId) ? LOCAL_POLL_MS : POLL_MS;
  return { ...options, pollMs: pollMs ?? defaultPollMs, needsFinality: needsFinality ?? isBsc(chainId) };
}

/** A broadcast that has ended, with its error if it is unknown whether the transaction has arrived. */
interface Started {
  readonly provider: Provider;
  readonly broadcaster: Broadcaster;
  readonly error: unknown;
  readonly options: SendOptions;
}

async function start(signer: Signer, request: Request, nonce: number, options: SendOptions): Promise<Started> {
  const provider = providerOf(signer);
  const from = await signer.getAddress();
  const { to, data = "0x", value = 0n, gasLimit } = request;
  const fees = await options.fees?.();
  const afterBlock = await latestBlock(provider);
  const isSentByWallet = kindOf(signer) === "wallet";
  const transaction = { from, nonce, to, data, value, gasLimit, fees, afterBlock, isSentByWallet };
  const walletRequest = isSentByWallet ? { ...request, data, value, ...fees } : undefined;
  const broadcaster = new Broadcaster(signer, provider, transaction, options, walletRequest);
  return { provider, broadcaster, error: await broadcaster.start(), options };
}

function confirm({ provider, broadcaster, error, options }: Started): Promise<TransactionReceipt> {
  return awaitReceipt(provider, { ...broadcaster.transaction, error }, options, () => broadcaster.nudge());
}
