import { formatEther, type BaseContract, type Provider, type TransactionReceipt } from "ethers";
import type { AbiTypes, ContractAbi, Decoded, EventFields, EventName } from "../../protocol/contractAbi";
import { nodeErrorOf } from "../../sdk/chain/rpcErrors";
import { feesOf } from "../../deploy/transactions/gasPrice";
import { priceOf, type Fees } from "../../sdk/chain/fees";
import { TransactionRejected } from "../../sdk/chain/broadcaster";
import { sendAndConfirm } from "../../sdk/chain/sendAndConfirm";
import { LOCAL_POLL_MS } from "../../sdk/chain/awaitReceipt";
import { MAX_TRANSACTION_GAS, nativeSymbolOf } from "../../protocol/chains";
import { counted } from "../../protocol/counted";
import { withGasMargin } from "../../protocol/gasMargin";
import { UnconfirmedError, type WaitOptions } from "../../sdk/chain/awaitReceipt";
import { TaskError } from "../taskError";
import { withExplainedErrors, type Session } from "../session";
import { runOf } from "../taskRun";

export interface Call {
  readonly to: string;
  readonly data: string;
  /** Amount of the native token to send, in wei. */
  readonly value?: bigint;
  /** An explicit gas limit, for calls whose gas estimate is unreliable. Defaults to the estimate plus a margin. */
  readonly gasLimit?: bigint;
  /** A lower bound for the estimated gas limit, for calls that may need more gas by the time they are mined. */
  readonly minGasLimit?: bigint;
  /** An upper bound for the gas of the simulation and of the transaction, for calls that run an untrusted contract. */
  readonly maxGasLimit?: bigint | undefined;
  /** The number of accounts that the call pays in turn, each of which needs room in the estimated gas limit. */
  readonly recipients?: number;
}

const LOCAL_WAIT: WaitOptions = { pollMs: LOCAL_POLL_MS, timeoutMs: 60_000 };
/** The gas assumed for a contract call that a node will not simulate, because the sender lacks its value. */
const UNKNOWN_CALL_GAS = 1_000_000n;

/** Extracts the transaction fields of a call, dropping any extra fields that an SDK client added. */
const requestOf = ({ to, data, value, maxGasLimit, gasLimit = maxGasLimit }: Call): Call => ({
  to,
  data,
  ...(value !== undefined && { value }),
  ...(gasLimit !== undefined && { gasLimit }),
});

/** Chooses the fees on a local chain too, where Hardhat could otherwise offer far more than was checked or shown. */
export const feesToOffer = ({ fees, provider, chainId }: Session): Promise<Fees> =>
  fees?.() ?? feesOf(provider, chainId);

/**
 * Simulates a call, asks for confirmation if required, sends it and waits until it is mined. Reverts are decoded into
 * readable errors. If the outcome is still unknown at the deadline, the error says how to retry without paying twice.
 */
export async function submit(session: Session, what: string, call: Call): Promise<TransactionReceipt> {
  const signer = await session.signer();
  await requireFunds(session, [call]);
  await rehearse(session, signer.address, call);
  return withExplainedErrors(session, async () => {
    const gasLimit = call.gasLimit ?? limitFor(call, await signer.estimateGas(requestOf(call)));
    const fees = await feesToOffer(session);
    const symbol = nativeSymbolOf(session.chainId);
    const cost = session.live ? `; its gas costs at most ${formatEther(gasLimit * priceOf(fees))} ${symbol}` : "";
    const sender = `as ${signer.address} on ${session.network} (chain ${session.chainId})`;
    await session.confirm(`${what}\n  ${sender}${cost}`, call);
    const nonce = await session.nonce(signer);
    const options = { ...(!session.live && LOCAL_WAIT), say: session.say, fees: async () => fees };
    const run = runOf(session.hre);
    const receipt = await sendAndConfirm(signer, { ...requestOf(call), gasLimit, nonce }, options).catch(
      (error: unknown) => {
        if (error instanceof UnconfirmedError && isRevert(error)) run.lastNonces.set(signer.address, nonce);
        if (error instanceof UnconfirmedError) throw unconfirmed(what, nonce, error);
        throw error instanceof TransactionRejected ? rejected(what, nonce, error) : error;
      },
    );
    run.lastNonces.set(signer.address, nonce);
    run.mined.push({ what, hash: receipt.hash });
    session.say(`  mined in block ${receipt.blockNumber}, ${receipt.gasUsed} gas: ${receipt.hash}`);
    return receipt;
  });
}

/**
 * Submits a call, and returns a revert instead of throwing it, whether it happens in simulation or on chain. Use it for
 * each of several payouts, so that one that a token or a recipient blocks does not hold up the others.
 *
 * @returns The receipt, or the reason for the revert.
 * @throws The errors of `submit` for any other failure, such as a lost connection.
 */
export async function submitUnlessReverting(
  session: Session,
  what: string,
  call: Call,
): Promise<{ readonly receipt: TransactionReceipt } | { readonly revert: string }> {
  try {
    return { receipt: await submit(session, what, call) };
  } catch (error) {
    if (!isRevert(error instanceof TaskError ? error.cause : error)) throw error;
    return { revert: (error as Error).message };
  }
}

/** Returns true if the call itself failed. The sender's lack of funds does not count, because it stops every call. */
function isRevert(error: unknown): boolean {
  if (error instanceof UnconfirmedError) return error.outcome === "reverted";
  return error !== undefined && /revert|out of gas|opcode/i.test(nodeErrorOf(error).message);
}

/** A call with its description. */
export interface PlannedCall {
  readonly what: string;
  readonly call: Call;
}

/** Submits several independent calls. Sends none of them if the balance is too low or any fails in simulation. */
export async function submitAll(
  session: Session,
  calls: readonly PlannedCall[],
): Promise<readonly TransactionReceipt[]> {
  await requireFunds(
    session,
    calls.map(({ call }) => call),
  );
  for (const { what, call } of calls) {
    const { address } = await session.signer();
    await rehearse(session, address, call).catch((error: unknown) => {
      throw error instanceof TaskError
        ? new TaskError(`A simulation failed, so nothing was sent. ${what}: ${error.message}`, error)
        : error;
    });
  }
  const receipts: TransactionReceipt[] = [];
  for (const { what, call } of calls) receipts.push(await submit(session, what, call));
  return receipts;
}

/**
 * Checks that the sender's balance covers the values of all calls and the most that their gas can cost. Call it before
 * the first of several steps, so that a task does not run out of funds halfway.
 *
 * @throws TaskError that names the missing amount.
 */
export async function requireFunds(session: Session, calls: readonly Call[]): Promise<void> {
  if (calls.length === 0) return;
  const { provider, chainId } = session;
  const { address } = await session.signer();
  await withExplainedErrors(session, async () => {
    const balance = await provider.getBalance(address);
    const gasPrice = priceOf(await feesToOffer(session));
    const value = calls.reduce((sum, call) => sum + (call.value ?? 0n), 0n);
    // Most balances cover any transaction, which saves the estimates.
    if (balance >= value + BigInt(calls.length) * MAX_TRANSACTION_GAS * gasPrice) return;
    let needed = value;
    for (const call of calls) needed += gasPrice * (await gasLimitOf(provider, address, balance, call));
    if (balance >= needed) return;
    const show = (wei: bigint): string => `${formatEther(wei)} ${nativeSymbolOf(chainId)}`;
    throw new TaskError(
      `${address} has insufficient funds for the gas and the value of ${counted(calls.length, "transaction")}. It ` +
        `holds ${show(balance)}, but needs up to ${show(needed)}. Send it ${show(needed - balance)} more, and run ` +
        "this command again.",
    );
  });
}

/** Predicts the gas limit with which a call will be sent. A node demands the funds for all of it in advance. */
async function gasLimitOf(provider: Provider, from: string, balance: bigint, call: Call): Promise<bigint> {
  const { data, value = 0n, gasLimit } = call;
  if (gasLimit !== undefined) return gasLimit;
  const assume = async (): Promise<bigint> =>
    value > balance && data !== "0x" ? UNKNOWN_CALL_GAS : provider.estimateGas({ from, to: from });
  // A call that reverts has no estimate, and counts as a plain payment. Its simulation, which follows, explains the revert.
  const estimate = await provider.estimateGas({ from, ...requestOf(call) }).catch(assume);
  return limitFor(call, estimate);
}

/** Adds the margin to a call's gas estimate, within the call's bounds. */
function limitFor({ recipients, minGasLimit = 0n, maxGasLimit }: Call, estimate: bigint): bigint {
  const limit = withGasMargin(estimate, recipients);
  if (maxGasLimit !== undefined && limit > maxGasLimit) return maxGasLimit;
  return limit > minGasLimit ? limit : minGasLimit;
}

function unconfirmed(what: string, nonce: number, error: UnconfirmedError): TaskError {
  const advice = {
    reverted: "It paid only for gas. Look it up in a block explorer for the reason.",
    replaced: "It had no effect. Make sure that no other program uses this account, and run this command again.",
    unknown:
      `Look it up in a block explorer. If it is not there, run this command again with --nonce ${nonce}, which is ` +
      "safe because only one transaction with that nonce can be mined.",
  };
  return new TaskError(`${what}: ${error.message} ${advice[error.outcome]}`, error);
}

function rejected(what: string, nonce: number, error: TransactionRejected): TaskError {
  const retry = `run this command again with --nonce ${nonce}, which ensures that it is mined only once.`;
  const adviceByKind: Partial<Record<TransactionRejected["kind"], string>> = {
    nonceUsed:
      `A transaction with the nonce ${nonce} is already pending or mined, and it may be this one. Check the ` +
      "account's transactions before you run this command again.",
    underpriced: `Set GAS_PRICE to a higher price in gwei, and ${retry}`,
    insufficientFunds: `Fund the account, and ${retry}`,
  };
  const advice =
    adviceByKind[error.kind] ?? `Repeating it did not help. Wait or use another RPC endpoint, and ${retry}`;
  return new TaskError(`The RPC endpoint rejected the transaction (${error.message}): ${what}. ${advice}`, error);
}

/**
 * Simulates a call. A local network uses the pending block, because an idle node's latest block has an old timestamp.
 */
export async function rehearse(session: Session, from: string, call: Call): Promise<void> {
  const blockTag = session.live ? "latest" : "pending";
  await withExplainedErrors(session, () => session.provider.call({ from, ...requestOf(call), blockTag }));
}

/** Returns the arguments of a contract's first event of this name in a receipt. Throws if there is none. */
export function eventIn<Abi extends AbiTypes, Name extends EventName<Abi>>(
  { hash, logs }: TransactionReceipt,
  contract: BaseContract,
  abi: ContractAbi<Abi>,
  name: Name,
): Decoded<EventFields<Abi, Name>> {
  const { topicHash } = abi.getEvent(name);
  const log = logs.find(({ address, topics }) => address === contract.target && topics[0] === topicHash);
  if (log === undefined) {
    throw new TaskError(`Transaction ${hash} did not emit the expected ${name} event. Inspect it in a block explorer.`);
  }
  return abi.decodeEventLog(name, log);
}
