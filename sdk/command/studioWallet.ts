import { Wallet, formatEther, type Provider, type TransactionReceipt, type TransactionRequest } from "ethers";
import { withGasMargin } from "../../protocol/gasMargin";
import type { SendsCalls } from "../chain/contractClient";
import { currentFees } from "../chain/gasPrice";
import type { Request } from "../chain/sendAndConfirm";
import type { Command } from "../records/commandRecord";
import { StepSender } from "../records/stepSender";
import { CommandError } from "./commandError";

export interface WalletOptions {
  /** The most that the run may spend on values and gas, in wei. */
  readonly limitWei: bigint;
  /** The checksummed address that the studio has chosen for its earnings. Payments to it do not count as spending. */
  readonly payee?: string | undefined;
  /** Names the record of the transaction in flight. If it is omitted, no file is written. */
  readonly command?: Command | undefined;
  /** A fixed gas price in wei, which is also the ceiling for a replacement. */
  readonly gasPrice?: bigint | undefined;
  /** The value of `--nonce`. */
  readonly nonce?: number | undefined;
  readonly say: (line: string) => void;
}

/**
 * The studio's account, which records each transaction before it is sent. It caps the total of value and gas that it
 * can spend, because the site controls the chain, RPC URL, recipients and prices.
 */
export class StudioWallet extends Wallet implements SendsCalls {
  declare readonly provider: Provider;
  /** The highest cost that was signed with each nonce. Only one transaction with a nonce can be mined. */
  private readonly costs = new Map<number, bigint>();
  private opening: Promise<StepSender> | undefined;
  private isKeeping = false;

  constructor(
    key: string,
    provider: Provider,
    private readonly options: WalletOptions,
  ) {
    super(key, provider);
  }

  /** Returns the sender. The first call settles whatever an earlier run has left pending. */
  sender(): Promise<StepSender> {
    this.opening ??= this.open();
    return this.opening;
  }

  /** Sends a transaction, and waits until it is mined, or on BSC finalized. */
  async sendCall(what: string, request: Request): Promise<TransactionReceipt> {
    const sender = await this.sender();
    const gasLimit = request.gasLimit ?? withGasMargin(await this.estimateGas(request));
    return sender.send(what, { ...request, gasLimit }, { isRepeatable: !this.isKeeping });
  }

  /** Runs `send`, and keeps its transactions in the record until the sender releases them. */
  async keep<Result>(send: () => Promise<Result>): Promise<Result> {
    this.isKeeping = true;
    try {
      return await send();
    } finally {
      this.isKeeping = false;
    }
  }

  override async signTransaction(request: TransactionRequest): Promise<string> {
    this.charge(request);
    return await super.signTransaction(request);
  }

  private async open(): Promise<StepSender> {
    const { command, gasPrice, nonce, say } = this.options;
    const { chainId } = await this.provider.getNetwork();
    return StepSender.open(command, this, {
      say,
      nonce,
      fees: () => currentFees(this.provider, chainId, gasPrice),
      maxPrice: gasPrice,
      confirmResend: async (_what, { to, data, value, gasLimit = null, fees, nonce: used }) => {
        this.charge({ to, data, value, gasLimit, nonce: used, ...fees });
        return {};
      },
    });
  }

  /** Counts a transaction against the limit. A replacement counts only with its increase. */
  private charge({ to, data, value, gasLimit, gasPrice, maxFeePerGas, nonce }: TransactionRequest): void {
    const { payee, limitWei } = this.options;
    const isPayout = payee !== undefined && to === payee && (data ?? "0x") === "0x";
    const wei = BigInt(isPayout ? 0 : (value ?? 0)) + BigInt(gasLimit ?? 0) * BigInt(maxFeePerGas ?? gasPrice ?? 0);
    const increase = wei - (this.costs.get(nonce ?? 0) ?? 0n);
    if (increase <= 0n) return;
    const spent = [...this.costs.values()].reduce((sum, cost) => sum + cost, 0n);
    if (spent + increase > limitWei) {
      throw new CommandError(
        `The next transaction costs up to ${formatEther(wei)} in the native token, which would exceed the ` +
          "--spend limit for this run. Raise --spend only if you trust the site.",
      );
    }
    this.costs.set(nonce ?? 0, wei);
  }
}
