import { formatEther, type BaseContract, type Provider, type TransactionReceipt } from "ethers";
import type { AbiTypes, ContractAbi, Decoded, EventFields, EventName } from "../../protocol/contractAbi";
import { nodeErrorOf } from "../../sdk/chain/rpcErrors";
import { MAX_TRANSACTION_GAS, nativeSymbolOf } from "../../protocol/chains";
import { counted } from "../../protocol/counted";
import { withGasMargin } from "../../protocol/gasMargin";
import { TaskError } from "../taskError";
import { withExplainedErrors, type Session } from "../session";
import { runOf } from "../taskRun";
import { priceOf } from "../../sdk/chain/fees";
import { feesToOffer, offerFor } from "../openSender";
import { hasReverted } from "../../sdk/chain/awaitReceipt";
import { RecordError } from "../../sdk/records/recordError";
import { isEmergencyCall } from "../safetyCalls";
import { EVM_FAILURE } from "../../protocol/evmFailure";
import { currentDryRun, isDryRun, type DryRun } from "../dryRun/dryRun";
import { mentionUnfinished } from "../dryRun/unfinishedCommands";
import { gasWithAllowances } from "./assumedAllowance";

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
  /** Set to true if the task can tell from the chain whether it still needs the call, as it can for an approval. */
  readonly isRepeatable?: boolean;
}

/** The gas assumed for a contract call that a node will not simulate, because the sender lacks its value. */
const UNKNOWN_CALL_GAS = 1_000_000n;

/** Extracts the transaction fields of a call, dropping any extra fields that an SDK client added. */
const requestOf = ({ to, data, value, maxGasLimit, gasLimit = maxGasLimit }: Call): Call => ({
  to,
  data,
  ...(value !== undefined && { value }),
  ...(gasLimit !== undefined && { gasLimit }),
});

/**
 * Simulates a call, asks for confirmation if required, sends it and waits until it is mined, or on BSC finalized. Reverts
 * are decoded into readable errors. If an interrupted run of the same command has sent it, that receipt is returned.
 *
 * A dry run ends here, because it has no receipt to go on with. If this is not the task's last step, use
 * {@link submitFirst}, or name the later steps with `followedBy`.
 */
export async function submit(session: Session, what: string, call: Call): Promise<TransactionReceipt> {
  const dryRun = currentDryRun();
  if (dryRun !== undefined) {
    await previewOwn(session, dryRun, { what, call });
    return dryRun.stop();
  }
  const { address } = await session.signer();
  const simulate = (): Promise<void> => rehearse(session, address, call);
  const sender = await withExplainedErrors(session, () => session.sender());
  await requireFunds(session, [call]);
  await simulate();
  const send = async (): Promise<TransactionReceipt> => {
    const request = requestOf(call);
    const gasLimit = call.gasLimit ?? limitFor(call, await session.provider.estimateGas({ from: address, ...request }));
    const { question, ...offer } = await offerFor(session, what, gasLimit, await sender.outbiddingPrice());
    await session.confirm(question, call);
    const step = { ...offer, simulate, isRepeatable: call.isRepeatable, isEmergency: isEmergencyCall(call.data) };
    return sender.send(what, { ...request, gasLimit }, step);
  };
  const replayed = await withExplainedErrors(session, () => sender.replay(what, call));
  const receipt = replayed ?? (await withExplainedErrors(session, send));
  runOf(session.hre).mined.push({ what, hash: receipt.hash });
  if (replayed !== undefined) return receipt;
  session.say(`  mined in block ${receipt.blockNumber}, ${receipt.gasUsed} gas: ${receipt.hash}`);
  return receipt;
}

/**
 * Submits a call that prepares a later one, such as an approval. A dry run goes on after it, so use it only if the task
 * can build its next steps without reading this one's effects.
 */
export async function submitFirst(session: Session, what: string, call: Call): Promise<void> {
  const dryRun = currentDryRun();
  if (dryRun === undefined) return void (await submit(session, what, call));
  await previewOwn(session, dryRun, { what, call });
  dryRun.hasPrerequisite = true;
}

/** Previews a call of the task's own account, which must be able to pay for it. */
async function previewOwn(session: Session, dryRun: DryRun, planned: PlannedCall): Promise<void> {
  const { address } = await session.signer();
  await withExplainedErrors(session, () => mentionUnfinished(dryRun, session, runOf(session.hre).command, address));
  await requireFunds(session, [planned.call]);
  await previewCall(session, dryRun, planned, address);
}

/**
 * Simulates and prices a call, and adds it to a dry run.
 * @throws TaskError if it reverts, unless an earlier step of the dry run may be what it lacks.
 */
export async function previewCall(session: Session, dryRun: DryRun, planned: PlannedCall, from: string): Promise<void> {
  const { what, call } = planned;
  const { to, data, value = 0n } = call;
  await session.requireServed(call);
  const estimate = async (): Promise<bigint> => {
    await rehearse(session, from, call);
    const estimating = session.provider.estimateGas({ from, ...requestOf(call) });
    // A call has an explicit limit if its estimate is unreliable.
    return estimating.catch((error: unknown) => call.gasLimit ?? Promise.reject(error));
  };
  const simulated = await withExplainedErrors(session, estimate).catch((error: unknown) => {
    if (!dryRun.hasPrerequisite || !isRevert(error instanceof TaskError ? error.cause : error)) throw error;
    return withExplainedErrors(session, () => gasWithAllowances(session, dryRun, { from, to, data, value }));
  });
  const transaction = { description: what, layer: 1, from, to, value, data } as const;
  if (simulated === undefined) {
    return dryRun.addTransaction({ ...transaction, notSimulated: "it reverts before the earlier steps have happened" });
  }
  const gas = simulated + dryRun.extraGas;
  dryRun.extraGas = 0n;
  const fees = await withExplainedErrors(session, () => feesToOffer(session));
  dryRun.addTransaction({ ...transaction, gas, cost: gas * priceOf(fees) });
}

/**
 * Declares that the task finds its remaining work on the chain, so that a later run starts afresh instead of replaying
 * this one's reads. Call it before the task reads what is left to do, because it waits for pending transactions.
 */
export async function continueFromChain(session: Session): Promise<void> {
  if (isDryRun()) return;
  await withExplainedErrors(session, async () => (await session.sender()).continueFromChain());
}

/**
 * Submits a call, and returns a revert instead of throwing it, whether it happens in simulation or on chain. Use it for
 * each of several payouts, so that one that a token or a recipient blocks does not hold up the others.
 *
 * @returns The receipt, or the reason for the revert. A dry run goes on without a receipt.
 * @throws The errors of `submit` for any other failure, such as a lost connection.
 */
export function submitUnlessReverting(
  session: Session,
  what: string,
  call: Call,
): Promise<{ readonly receipt?: TransactionReceipt } | { readonly revert: string }> {
  return unlessReverting(async () => {
    const dryRun = currentDryRun();
    if (dryRun === undefined) return { receipt: await submit(session, what, call) };
    await previewOwn(session, dryRun, { what, call });
    return {};
  });
}

/** Runs a step, and returns the reason instead of throwing if its call reverts. */
export async function unlessReverting<Result>(
  step: () => Promise<Result>,
): Promise<Result | { readonly revert: string }> {
  try {
    return await step();
  } catch (error) {
    if (!isRevert(error instanceof TaskError ? error.cause : error)) throw error;
    return { revert: (error as Error).message };
  }
}

/** Returns true if the call itself failed. The sender's lack of funds does not count, because it stops every call. */
export function isRevert(error: unknown): boolean {
  if (error instanceof RecordError) return hasReverted(error.cause);
  return error !== undefined && EVM_FAILURE.test(nodeErrorOf(error).message);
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
  const dryRun = currentDryRun();
  if (dryRun !== undefined && calls.length > 0) {
    for (const planned of calls) await previewOwn(session, dryRun, planned);
    return dryRun.stop();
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
