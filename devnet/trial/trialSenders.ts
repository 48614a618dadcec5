import type { TransactionReceipt, Wallet } from "ethers";
import { sendStep, type Sending } from "../../deploy/transactions/transactions";
import { TRIAL_CONFIRMATIONS } from "../../deploy/trial/trialParameters";
import { nonceAt } from "../../sdk/chain/freshReads";
import { providerOf, type Request } from "../../sdk/chain/sendAndConfirm";
import type { Command } from "../../sdk/records/commandRecord";
import { StepSender } from "../../sdk/records/stepSender";

export interface SenderOptions {
  readonly command: Command;
  /** The gas price to offer, in wei. */
  readonly gasPrice: bigint;
  /** The highest gas price of a replacement, in wei. */
  readonly maxGasPrice: bigint;
  /** The values of `--nonce`. Each applies to the accounts whose oldest pending transaction has that nonce. */
  readonly nonces: readonly number[];
  readonly say: (line: string) => void;
  /** The number of blocks to wait for after each transaction, including its own. */
  readonly confirmations?: number;
}

/** Sends a trial command's transactions on the testnet. Each account has its own record. */
export class TrialSenders {
  private readonly senders = new Map<string, StepSender>();

  constructor(readonly options: SenderOptions) {}

  /** Settles what an earlier run has left pending for an account. Call it before reading what the account must do. */
  async open(wallet: Wallet): Promise<void> {
    const { command, say } = this.options;
    const options = { ...this.sending(), say, nonce: await this.namedNonce(wallet) };
    this.senders.set(wallet.address, await StepSender.open(command, wallet, options));
  }

  /**
   * Returns the options with which an opened account sends the transactions of a step.
   * @param step Precedes each line that is printed.
   */
  optionsFor({ address }: Wallet, step: string): Sending {
    const sender = this.senders.get(address);
    if (sender === undefined) throw new TypeError(`The sender of ${address} has not been opened.`);
    return { ...this.sending(), sender, say: (line) => this.options.say(`${step}: ${line.trim()}`) };
  }

  /** Sends the only transaction of a step, and throws a `DeploymentError` unless it succeeds. */
  send(wallet: Wallet, step: string, request: Request): Promise<TransactionReceipt> {
    return sendStep(wallet, step, request, this.optionsFor(wallet, step));
  }

  private sending(): Sending {
    const { gasPrice, maxGasPrice, confirmations = TRIAL_CONFIRMATIONS } = this.options;
    return { confirmations, needsFinality: false, fees: async () => ({ gasPrice }), maxPrice: maxGasPrice };
  }

  private async namedNonce(wallet: Wallet): Promise<number | undefined> {
    if (this.options.nonces.length === 0) return undefined;
    const provider = providerOf(wallet);
    const mined = await nonceAt(provider, wallet.address, "latest");
    const isPending = (await nonceAt(provider, wallet.address, "pending")) > mined;
    return isPending && this.options.nonces.includes(mined) ? mined : undefined;
  }
}
