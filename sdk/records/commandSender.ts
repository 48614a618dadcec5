import type { Provider, Signer, TransactionReceipt } from "ethers";
import { UnconfirmedError, hasReverted } from "../chain/awaitReceipt";
import { TransactionRejected, type InFlight, type SendOptions } from "../chain/broadcaster";
import { providerOf, resumeSending, sendAndConfirm, withDefaults, type Request } from "../chain/sendAndConfirm";
import { digestOf, type CommandRecord } from "./commandRecord";
import { NonceChooser } from "./nonceChooser";
import { cancelStep, describeRecord, holdsNonce, otherRecords } from "./otherRecords";
import type { Step } from "./recordFile";
import { RecordError } from "./recordError";
import { resumeCommand, type Resumption } from "./resumeCommand";
import { explainFailure } from "./sendFailure";
import { restoreReceipt, storeReceipt } from "./storedReceipt";
import { nodeErrorOf } from "../chain/rpcErrors";
import { larger, outbidding, priceOf, type Fees } from "../chain/fees";

export interface CommandOptions extends Omit<SendOptions, "record" | "mayDisplace">, Resumption {
  /** The value of `--nonce`. */
  readonly nonce?: number | undefined;
}

export interface StepOptions extends Pick<SendOptions, "fees" | "maxPrice" | "say"> {
  /** True if the command can tell from the chain whether this step is still needed, as it can for an approval. */
  readonly isRepeatable?: boolean | undefined;
  /** True for a pause or a similar measure. It is sent even if it cannot be recorded, and see `mayBeUndone`. */
  readonly isEmergency?: boolean;
  /** Simulates the call again. It is called if other transactions of the account were mined since the last check. */
  readonly simulate?: () => Promise<void>;
}

const digestOfCall = ({ to, data = "0x", value = 0n }: Request): string =>
  digestOf(to?.toLowerCase(), data.toLowerCase(), value);

/** Returns true if a wallet or a node has refused to send. An endpoint that rejects signed bytes still has them. */
function wasRefused({ hash, isSentByWallet }: InFlight, error: unknown): boolean {
  if (error instanceof UnconfirmedError || error instanceof RecordError) return false;
  return (isSentByWallet && hash === undefined) || /revert/i.test(nodeErrorOf(error).message);
}

/** Raises the first offer, and the ceiling if necessary, so that another command's transaction cannot block this one. */
async function outbiddingWith(options: SendOptions, rival: Fees): Promise<SendOptions> {
  const fees = outbidding(rival, await options.fees?.());
  return { ...options, fees: async () => fees, maxPrice: larger(options.maxPrice ?? 0n, priceOf(fees)) };
}

/** Sends the transactions of a command on layer 1, so that the command can be interrupted at any moment and run again. */
export class CommandSender {
  private constructor(
    private readonly record: CommandRecord,
    private readonly signer: Signer,
    private readonly provider: Provider,
    private readonly nonces: NonceChooser,
    private readonly options: CommandOptions,
    /** An earlier run's last step, if no node has its transaction. */
    private readonly unsent: Step | undefined,
  ) {}

  /**
   * Opens the command's record for the signer's account, and mentions the records of other commands. If an earlier run
   * has left steps, it settles the last one, reports them, and starts their replay.
   * @throws `RecordError` if the outcome of the last step remains unknown.
   */
  static async open(record: CommandRecord, signer: Signer, given: CommandOptions): Promise<CommandSender> {
    const provider = providerOf(signer);
    const account = await signer.getAddress();
    const options = { ...given, ...(await withDefaults(provider, given)) };
    const genesis = await provider.getBlock(0);
    if (genesis?.hash == null) throw new RecordError("The RPC endpoint does not serve block 0. Use another one.");
    await record.open(genesis.hash, account, options.say);
    for (const other of await otherRecords(record.path, options.say)) options.say?.(describeRecord(other));
    const nonces = new NonceChooser(provider, account, options.nonce, options);
    const unsent = record.history.length > 0 ? await resumeCommand(record, signer, nonces, options) : undefined;
    return new CommandSender(record, signer, provider, nonces, options, unsent);
  }

  /**
   * Declares that the command finds its remaining steps on the chain, and waits for the account's pending transactions,
   * whose effects it could not see yet. Call it before the command reads what is left to do.
   */
  async continueFromChain(): Promise<void> {
    this.record.continueFromChain();
    await this.settlePending();
  }

  /** Waits briefly for the account's pending transactions, and throws a `RecordError` if one without a record is stuck. */
  async settlePending(): Promise<void> {
    await this.nonces.next(await otherRecords(this.record.path));
  }

  /** Returns the gas price that outbids every transaction that other commands have left in flight, or 0 if there is none. */
  async outbiddingPrice(): Promise<bigint> {
    const rivals = (await otherRecords(this.record.path)).flatMap(({ steps }) => steps.at(-1)?.transaction?.fees ?? []);
    return rivals.map((fees) => priceOf(outbidding(fees))).reduce(larger, 0n);
  }

  /**
   * Returns the receipt if an earlier run has sent this step. Call it before the user is asked to confirm the step.
   * @throws `RecordError` if that transaction reverted, or made another call.
   */
  async replay(what: string, request: Request): Promise<TransactionReceipt | undefined> {
    this.record.stopAtUnsent();
    const done = (await this.record.replay(digestOfCall(request)))?.done;
    if (done === undefined) return undefined;
    if (done.hasFailed !== true) return restoreReceipt(done.result, this.provider);
    throw explainFailure(what, new UnconfirmedError("reverted", done.result as InFlight, "reverted"));
  }

  /**
   * Records a transaction, sends it, and returns its receipt. A step that an earlier run has sent is not sent again.
   * @throws `RecordError` that says how to go on, or the error of the signer or of a read.
   */
  async send(what: string, request: Omit<Request, "nonce">, step: StepOptions = {}): Promise<TransactionReceipt> {
    const replayed = await this.replay(what, request);
    if (replayed !== undefined) return replayed;
    const { nonce, replaces, rivalFees, hasWaited } = await this.nonces.next(await otherRecords(this.record.path));
    if (hasWaited === true) await step.simulate?.();
    const digest = digestOfCall(request);
    let sent: InFlight | undefined;
    const record = async (transaction: InFlight): Promise<void> => {
      const emergency = step.isEmergency === true ? { to: request.to as string, data: transaction.data } : undefined;
      const isRepeatable = step.isRepeatable === true;
      await this.record.begin({ what, digest, isRepeatable, emergency, namedNonce: this.options.nonce, transaction });
      sent = transaction;
    };
    const usual = { ...this.options, ...step, record, mayDisplace: replaces !== undefined };
    const options = rivalFees === undefined ? usual : await outbiddingWith(usual, rivalFees);
    const signed = this.unsent?.digest === digest ? this.unsent.transaction : undefined;
    const isResent = signed?.nonce === nonce;
    if (isResent) await record(signed);
    let receipt: TransactionReceipt;
    try {
      if (isResent) receipt = await resumeSending(this.signer, signed, options);
      else receipt = await sendAndConfirm(this.signer, { ...request, nonce }, options);
    } catch (error) {
      const hasLostNonce = sent !== undefined && (await this.settleFailure(sent, error));
      if (!hasLostNonce || replaces !== "recorded") throw explainFailure(what, error);
      // The other command's transaction was mined after all.
      await step.simulate?.();
      return this.send(what, request, step);
    }
    const usedNonce = sent?.nonce ?? nonce;
    this.nonces.use(usedNonce);
    await this.record.finish({ hash: receipt.hash, result: storeReceipt(receipt, usedNonce) });
    if (sent?.isSentByWallet === false) await this.cancelDisplaced(usedNonce, receipt, digest);
    return receipt;
  }

  /** Keeps a failed step in the record if it can still take effect. Returns true if another transaction has its nonce. */
  private async settleFailure(sent: InFlight, error: unknown): Promise<boolean> {
    if (hasReverted(error)) {
      this.nonces.use(sent.nonce);
      const { from, nonce, hash = "" } = sent;
      await this.record.finish({ hash, result: { from, nonce, hash }, hasFailed: true });
      return false;
    }
    const isReplaced = error instanceof UnconfirmedError && error.outcome === "replaced" && !sent.isSentByWallet;
    const hasLostNonce = isReplaced || (error instanceof TransactionRejected && error.kind === "nonceUsed");
    if (hasLostNonce || wasRefused(sent, error)) await this.record.drop();
    if (isReplaced) this.nonces.use(sent.nonce);
    return isReplaced;
  }

  private async cancelDisplaced(nonce: number, receipt: TransactionReceipt, digest: string): Promise<void> {
    for (const other of await otherRecords(this.record.path)) {
      if (holdsNonce(other, nonce)) await cancelStep(other, receipt, digest, this.options.say);
    }
  }
}
