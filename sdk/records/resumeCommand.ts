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
}

type Options = SendOptions & Resumption & { readonly pollMs: number; readonly nonce?: number | undefined };

/** The number of polls for which a wallet's pending transaction is awaited before its user is asked about it. */
const WALLET_POLLS = 60;

/** Finds out what an earlier run has done, settles its step in flight, reports both, and starts the replay. It needs Node. */
export async function resumeCommand(
  record: CommandRecord,
  signer: Signer,
  nonces: NonceChooser,
  options: Options,
): Promise<void> {
  const provider = providerOf(signer);
  const isLocal = isLocalChain((await provider.getNetwork()).chainId);
  if (await isFromAnotherChain(provider, record.history, isLocal)) {
    options.say?.("An earlier run of this command was on a chain that has been reset or forked, so it does not count.");
    return record.discard();
  }
  options.say?.("Resuming an earlier run of this command, which did not finish.");
  const { transaction, payload } = record.history.at(-1) as Step;
  for (const { done } of record.history) if (isStoredReceipt(done?.result)) nonces.use(done.result.nonce);
  let isSettled = true;
  if (transaction !== undefined) isSettled = await settle(record, signer, nonces, transaction, options, isLocal);
  if (payload !== undefined) isSettled = await settleSubmission(record, provider, await signer.getAddress(), options);
  for (const { what, done } of record.history) {
    if (done !== undefined) options.say?.(`  ${done.hasFailed ? "reverted" : "already done"}: ${what}: ${done.hash}`);
  }
  record.startReplay(record.history.length - (isSettled ? 0 : 1));
}

/** Settles the transaction in flight. Returns false if the command should build that step afresh instead. */
async function settle(
  record: CommandRecord,
  signer: Signer,
  nonces: NonceChooser,
  recorded: InFlight,
  options: Options,
  isLocal: boolean,
): Promise<boolean> {
  const provider = providerOf(signer);
  const { what, digest, isRepeatable } = record.history.at(-1) as Step;
  const { from, nonce, isSentByWallet } = recorded;
  const isUnused = async (block: "latest" | "pending"): Promise<boolean> =>
    (await nonceAt(provider, from, block)) <= nonce;
  const isUnmined = await isUnused("latest");
  let offer: SendOptions = isSentByWallet && isUnmined ? { timeoutMs: WALLET_POLLS * options.pollMs } : {};
  if (!isSentByWallet && isUnmined) {
    // The nonce is read after the simulation, which also fails if the transaction has just been mined.
    if ((await wouldFail(provider, recorded, isLocal)) && (await isUnused("pending"))) {
      options.say?.(`  not sent, and out of date: ${what}`);
      nonces.pin(nonce);
      return false;
    }
    offer = (await options.confirmResend?.(what, recorded)) ?? {};
  }
  let sent = recorded;
  const update = async (transaction: InFlight): Promise<void> => {
    await record.begin({ what, digest, isRepeatable, transaction });
    sent = transaction;
  };
  try {
    const mayDisplace = options.nonce === nonce;
    const receipt = await resumeSending(signer, recorded, { ...options, ...offer, mayDisplace, record: update });
    await record.finish({ hash: receipt.hash, result: storeReceipt(receipt, sent.nonce) });
    nonces.use(sent.nonce);
    return true;
  } catch (error) {
    if (!(error instanceof UnconfirmedError)) throw error;
    // The chain shows whether a repeatable step has taken effect, so its transaction need not be found.
    const isUntraced = error.outcome === "untraced";
    if ((isUntraced && !isRepeatable) || (isSentByWallet && error.outcome !== "reverted")) {
      await requireConsent(provider, `${what}: ${error.message}`, from, options);
      return false;
    }
    if (error.outcome === "unknown") throw explainFailure(what, error);
    options.say?.(`  ${isUntraced ? "not traced" : "not done"}: ${what}: ${error.message}`);
    await record.drop();
    return true;
  }
}

async function wouldFail(provider: Provider, transaction: InFlight, isLocal: boolean): Promise<boolean> {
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
  if (options.nonce !== undefined) return;
  const check = "Check the account's transactions in your wallet and in a block explorer";
  if ((await options.ask?.(`${doubt}\n${check}. Sending it again could pay twice. Send it again?`)) === true) return;
  const nonce = await nonceAt(provider, from, "latest");
  throw new RecordError(
    `${doubt} ${check}. If it has not been sent and will not be, run this command again with --nonce ${nonce}.`,
  );
}

/** Returns true if the steps belong to a chain with the same genesis block and ID, such as a fork or a reset local one. */
async function isFromAnotherChain(provider: Provider, steps: readonly Step[], isLocal: boolean): Promise<boolean> {
  const transaction = steps.at(-1)?.transaction;
  if (isLocal && transaction !== undefined) {
    if ((await latestBlock(provider)) < transaction.afterBlock) return true;
    if ((await nonceAt(provider, transaction.from, "pending")) < transaction.nonce) return true;
  }
  const receipt = steps.map(({ done }) => done?.result).findLast(isStoredReceipt);
  if (receipt === undefined || (await provider.getTransactionReceipt(receipt.hash)) !== null) return false;
  const block = await provider.getBlock(receipt.blockNumber);
  if (block !== null || isLocal) return block?.hash !== receipt.blockHash;
  throw new RecordError(
    `The RPC endpoint does not have block ${receipt.blockNumber}, in which an earlier run of this command sent ` +
      `${receipt.hash}. Run the command again when the endpoint has caught up, or use another one.`,
  );
}
