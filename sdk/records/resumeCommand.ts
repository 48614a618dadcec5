import type { Provider, Signer } from "ethers";
import { isLocalChain } from "../../protocol/chains";
import { UnconfirmedError } from "../chain/awaitReceipt";
import type { InFlight, SendOptions } from "../chain/broadcaster";
import { latestBlock, nonceAt } from "../chain/freshReads";
import { isRejectedCall } from "../chain/rpcErrors";
import { providerOf, resumeSending } from "../chain/sendAndConfirm";
import type { CommandRecord } from "./commandRecord";
import type { NonceChooser } from "./nonceChooser";
import { RecordError } from "./recordError";
import type { Step } from "./recordFile";
import { explainFailure } from "./sendFailure";
import { settleSubmission, type Layer2Resumption } from "./settleSubmission";
import { isStoredReceipt, storeReceipt } from "./storedReceipt";

/** How a program involves its user when it resumes a command. */
export interface Resumption extends Layer2Resumption {
  /** Confirms a recorded transaction that is not mined yet, and returns the fees for its replacement. Throws to stop. */
  readonly confirmResend?: (what: string, transaction: InFlight) => Promise<Pick<SendOptions, "fees" | "maxPrice">>;
  /** Asks the user in person, whatever flags were given. Returns false if nobody can answer. */
  readonly ask?: (question: string) => Promise<boolean>;
  /** Returns true if an emergency measure that was mined this many seconds ago, and would succeed again, may have been undone. */
  readonly mayBeUndone?: (data: string, ageSeconds: number) => boolean;
  /** Resends a dropped transaction at once, instead of when the command reaches its step with the same call. */
  readonly resendsAtOnce?: boolean;
}

type Options = SendOptions & Resumption & { readonly pollMs: number; readonly nonce?: number | undefined };

/** The number of polls for which a wallet's pending transaction is awaited before its user is asked about it. */
const WALLET_POLLS = 60;

/**
 * What has become of the last step.
 * - `settled`: it is done, or has been dropped from the record.
 * - `outdated`: the command builds it afresh.
 * - `unsent`: no node has its transaction, which is sent again if the command still makes the same call.
 */
type LastStep = "settled" | "outdated" | "unsent";

/**
 * Finds out what an earlier run has done, settles its step in flight, reports both, and starts the replay. It needs Node.
 * @returns The last step if its transaction can be sent again as it is.
 */
export async function resumeCommand(
  record: CommandRecord,
  signer: Signer,
  nonces: NonceChooser,
  options: Options,
): Promise<Step | undefined> {
  const provider = providerOf(signer);
  const account = await signer.getAddress();
  const isLocal = isLocalChain((await provider.getNetwork()).chainId);
  if (await isFromAnotherChain(provider, record.history, isLocal, options.needsFinality === true)) {
    options.say?.("An earlier run of this command was on a chain that has been reset or forked, so it does not count.");
    await record.discard();
    return undefined;
  }
  options.say?.(`Resuming a run of this command from ${record.interruptedAt}, which did not finish.`);
  const step = record.history.at(-1) as Step;
  for (const { done } of record.history) if (isStoredReceipt(done?.result)) nonces.use(done.result.nonce);
  let last: LastStep = "settled";
  if (step.transaction !== undefined) last = await settle(record, signer, nonces, step, options, isLocal);
  if (step.payload !== undefined && !(await settleSubmission(record, provider, account, options))) last = "outdated";
  if (last === "settled" && (await hasLapsed(provider, account, record.history.at(-1), options, isLocal))) {
    options.say?.(`  done, but may have been undone since: ${step.what}`);
    last = "outdated";
  }
  const isReplayed = last === "settled" || (last === "unsent" && !step.isRepeatable);
  const count = record.history.length - (isReplayed ? 0 : 1);
  for (const { what, done } of record.history.slice(0, count)) {
    if (done !== undefined) options.say?.(`  ${done.hasFailed ? "reverted" : "already done"}: ${what}: ${done.hash}`);
  }
  record.startReplay(count);
  return last === "unsent" ? step : undefined;
}

async function settle(
  record: CommandRecord,
  signer: Signer,
  nonces: NonceChooser,
  step: Step,
  options: Options,
  isLocal: boolean,
): Promise<LastStep> {
  const provider = providerOf(signer);
  const { what, isRepeatable } = step;
  const recorded = step.transaction as InFlight;
  const { from, nonce, isSentByWallet } = recorded;
  const isUnused = async (block: "latest" | "pending"): Promise<boolean> =>
    (await nonceAt(provider, from, block)) <= nonce;
  const isUnmined = await isUnused("latest");
  let offer: SendOptions = isSentByWallet && isUnmined ? { timeoutMs: WALLET_POLLS * options.pollMs } : {};
  if (!isSentByWallet && isUnmined) {
    const isOutdated = await wouldFail(provider, recorded, isLocal);
    // The nonce is read after the simulation, which also fails if the transaction has just been mined.
    if ((isOutdated || options.resendsAtOnce !== true) && (await isUnused("pending"))) {
      options.say?.(`  not sent${isOutdated ? ", and out of date" : " yet"}: ${what}`);
      nonces.pin(nonce);
      return isOutdated ? "outdated" : "unsent";
    }
    offer = (await options.confirmResend?.(what, recorded)) ?? {};
  }
  let sent = recorded;
  const update = async (transaction: InFlight): Promise<void> => {
    await record.begin({ ...step, transaction });
    sent = transaction;
  };
  try {
    const mayDisplace = options.nonce === nonce;
    const receipt = await resumeSending(signer, recorded, { ...options, ...offer, mayDisplace, record: update });
    await record.finish({ hash: receipt.hash, result: storeReceipt(receipt, sent.nonce) });
    nonces.use(sent.nonce);
    return "settled";
  } catch (error) {
    if (!(error instanceof UnconfirmedError)) throw error;
    // The chain shows whether a repeatable step has taken effect, so its transaction need not be found.
    const isUntraced = error.outcome === "untraced";
    if ((isUntraced && !isRepeatable) || (isSentByWallet && error.outcome !== "reverted")) {
      if (options.nonce !== undefined && options.nonce !== step.namedNonce) return "outdated";
      // From now on, the flag is the user's answer to the doubt.
      await record.begin({ ...step, transaction: sent, namedNonce: undefined });
      await requireConsent(provider, `${what}: ${error.message}`, from, options);
      return "outdated";
    }
    if (error.outcome === "unknown") throw explainFailure(what, error);
    options.say?.(`  ${isUntraced ? "not traced" : "not done"}: ${what}: ${error.message}`);
    await record.drop();
    return "settled";
  }
}

/** Returns true if a step is an emergency measure that must not count as done, because it may be needed again. */
async function hasLapsed(
  provider: Provider,
  from: string,
  step: Step | undefined,
  { mayBeUndone }: Options,
  isLocal: boolean,
): Promise<boolean> {
  const receipt = step?.done?.result;
  if (step?.emergency === undefined || mayBeUndone === undefined || !isStoredReceipt(receipt)) return false;
  const [mined, latest] = await Promise.all([provider.getBlock(receipt.blockNumber), provider.getBlock("latest")]);
  const isSuspect = mayBeUndone(step.emergency.data, (latest?.timestamp ?? 0) - (mined?.timestamp ?? 0));
  return isSuspect && !(await wouldFail(provider, { from, value: 0n, ...step.emergency }, isLocal));
}

async function wouldFail(
  provider: Provider,
  transaction: Pick<InFlight, "from" | "to" | "data" | "value" | "gasLimit">,
  isLocal: boolean,
): Promise<boolean> {
  const { from, to, data, value, gasLimit = null } = transaction;
  try {
    // An idle local node's latest block has an old timestamp.
    await provider.call({ from, to, data, value, gasLimit, blockTag: isLocal ? "pending" : "latest" });
    return false;
  } catch (error) {
    if (isRejectedCall(error)) return true;
    throw error;
  }
}

/** Throws unless the user accepts that a transaction is sent again although the first may have paid, or may still. */
async function requireConsent(provider: Provider, doubt: string, from: string, options: Options): Promise<void> {
  const check = "Check the account's transactions in your wallet and in a block explorer";
  if ((await options.ask?.(`${doubt}\n${check}. Sending it again could pay twice. Send it again?`)) === true) return;
  const nonce = await nonceAt(provider, from, "latest");
  throw new RecordError(
    `${doubt} ${check}. If it has not been sent and will not be, run this command again with --nonce ${nonce}.`,
  );
}

/** Returns true if the steps belong to a chain with the same genesis block and ID, such as a fork or a reset local one. */
async function isFromAnotherChain(
  provider: Provider,
  steps: readonly Step[],
  isLocal: boolean,
  wasFinal: boolean,
): Promise<boolean> {
  const transaction = steps.at(-1)?.transaction;
  if (isLocal && transaction !== undefined) {
    if ((await latestBlock(provider)) < transaction.afterBlock) return true;
    if ((await nonceAt(provider, transaction.from, "pending")) < transaction.nonce) return true;
  }
  const receipt = steps.map(({ done }) => done?.result).findLast(isStoredReceipt);
  if (receipt === undefined || (await provider.getTransactionReceipt(receipt.hash)) !== null) return false;
  const block = await provider.getBlock(receipt.blockNumber);
  if (block?.hash === receipt.blockHash) return false;
  // On another chain, a reorganization may have returned the transaction to the pool.
  if (isLocal || (wasFinal && block !== null)) return true;
  throw new RecordError(
    `The RPC endpoint does not show the transaction ${receipt.hash}, which an earlier run of this command saw in ` +
      `block ${receipt.blockNumber}. Run the command again once it does, or use another endpoint.`,
  );
}
