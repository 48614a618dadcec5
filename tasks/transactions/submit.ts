import { formatEther, type BaseContract, type TransactionReceipt } from "ethers";
import type { AbiTypes, ContractAbi, Decoded, EventFields, EventName } from "../../protocol/contractAbi";
import { priceOf } from "../../deploy/transactions/gasPrice";
import { withGasMargin } from "../../protocol/gasMargin";
import { TaskError } from "../taskError";
import type { TaskSigner } from "../signers/accounts";
import { withExplainedErrors, type Session } from "../session";
import { NoWalletResponseError, lostEndpoint } from "../signers/noResponse";

export interface Call {
  readonly to: string;
  readonly data: string;
  /** Wei. */
  readonly value?: bigint;
  /** Gas limit where an estimate would not do; default: the estimate and a margin. */
  readonly gasLimit?: bigint;
}

/** Tries a call, asks where that is due, sends it and waits until it is mined. Errors come in words. */
export async function submit(session: Session, what: string, call: Call): Promise<TransactionReceipt> {
  const signer = await session.signer();
  await rehearse(session, signer.address, call);
  return withExplainedErrors(session, async () => {
    const { gasLimit = await estimated(signer, call) } = call;
    const fees = await session.fees?.();
    const cost = fees === undefined ? "" : `; its gas costs at most ${formatEther(gasLimit * priceOf(fees))} coins`;
    await session.confirm(`${what}\n  as ${signer.address} on ${session.network} (chain ${session.chainId})${cost}`);
    const nonce = await session.nonce(signer);
    const receipt = await onceOnly(what, nonce, async () => {
      const sent = await signer.sendTransaction({ ...call, ...fees, gasLimit, nonce });
      return sent.wait();
    });
    if (receipt === null) throw new TaskError("the transaction was not mined");
    session.say(`  mined in block ${receipt.blockNumber}, ${receipt.gasUsed} gas: ${receipt.hash}`);
    return receipt;
  });
}

/** A call with its description. */
export interface PlannedCall {
  readonly what: string;
  readonly call: Call;
}

/** Submits several calls that do not need each other: none is sent where one of them would fail. */
export async function submitAll(
  session: Session,
  calls: readonly PlannedCall[],
): Promise<readonly TransactionReceipt[]> {
  for (const { what, call } of calls) {
    const { address } = await session.signer();
    await rehearse(session, address, call).catch((error: unknown) => {
      throw error instanceof TaskError ? new TaskError(`nothing was sent. ${what}: ${error.message}`, error) : error;
    });
  }
  const receipts: TransactionReceipt[] = [];
  for (const { what, call } of calls) receipts.push(await submit(session, what, call));
  return receipts;
}

/** Sends a transaction; if its outcome is unknown, the error tells how to go on without sending it twice. */
async function onceOnly<Result>(what: string, nonce: number, send: () => Promise<Result>): Promise<Result> {
  try {
    return await send();
  } catch (error) {
    const reason = error instanceof NoWalletResponseError ? error.message : lostEndpoint(error);
    if (reason === undefined) throw error;
    throw new TaskError(
      `this may be sent all the same (${reason}): ${what}. Run this again with --nonce ${nonce}: of two with one nonce only ` +
        "one is ever mined",
      error,
    );
  }
}

async function estimated(signer: TaskSigner, call: Call): Promise<bigint> {
  return withGasMargin(await signer.estimateGas(call));
}

/** Tries a call at the time of the block that comes next: a local node without traffic still stands at that of its latest block. */
export async function rehearse(session: Session, from: string, call: Call): Promise<void> {
  const blockTag = session.live ? "latest" : "pending";
  await withExplainedErrors(session, () => session.provider.call({ from, ...call, blockTag }));
}

/** Returns the arguments of a contract's first event of this name in a receipt; refuses if there is none. */
export function eventIn<Abi extends AbiTypes, Name extends EventName<Abi>>(
  { hash, logs }: TransactionReceipt,
  contract: BaseContract,
  abi: ContractAbi<Abi>,
  name: Name,
): Decoded<EventFields<Abi, Name>> {
  const { topicHash } = abi.getEvent(name);
  const log = logs.find(({ address, topics }) => address === contract.target && topics[0] === topicHash);
  if (log === undefined) throw new TaskError(`the transaction ${hash} has no event ${name}: look at it`);
  return abi.decodeEventLog(name, log);
}
