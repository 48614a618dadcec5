import type { Provider, Signer, TransactionReceipt } from "ethers";
import { isBsc, isLocalChain } from "../../protocol/chains";
import { LOCAL_POLL_MS, POLL_MS, awaitReceipt } from "./awaitReceipt";
import { Broadcaster, type InFlight, type SendOptions } from "./broadcaster";
import { latestBlock, nonceAt } from "./freshReads";
import { kindOf } from "./signOrSend";
import { pause } from "./pause";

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

/** Is aborted once a signer's latest broadcast has ended, so that a concurrent call sees its nonce. */
const lastBroadcasts = new WeakMap<Signer, AbortSignal>();
/** How long a call waits for that. A request that hangs must not hold up a transaction that has a deadline. */
const TURN_MS = 5_000;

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
  const turn = new AbortController();
  const previous = lastBroadcasts.get(signer);
  lastBroadcasts.set(signer, turn.signal);
  let broadcaster: Broadcaster;
  let error: unknown;
  try {
    if (previous !== undefined && request.nonce === undefined) await pause(TURN_MS, previous);
    broadcaster = await prepare(signer, request, options);
    error = await broadcaster.start();
  } finally {
    turn.abort();
  }
  return awaitReceipt(provider, { ...broadcaster.transaction, error }, options, () => broadcaster.nudge());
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
  return awaitReceipt(provider, { ...broadcaster.transaction, error }, options, () => broadcaster.nudge());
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

async function prepare(signer: Signer, request: Request, options: SendOptions): Promise<Broadcaster> {
  const provider = providerOf(signer);
  const from = await signer.getAddress();
  const { to, data = "0x", value = 0n, gasLimit, nonce = await nonceAt(provider, from, "pending") } = request;
  const fees = await options.fees?.();
  const afterBlock = await latestBlock(provider);
  const isSentByWallet = kindOf(signer) === "wallet";
  const transaction = { from, nonce, to, data, value, gasLimit, fees, afterBlock, isSentByWallet };
  const walletRequest = isSentByWallet ? { ...request, data, value, ...fees } : undefined;
  return new Broadcaster(signer, provider, transaction, options, walletRequest);
}
