import { Transaction, hexlify, parseUnits, randomBytes, type Signer, type Wallet } from "ethers";
import { ethers, network } from "hardhat";
import { CommandRecord } from "../../../sdk/records/commandRecord";
import { CommandSender, type CommandOptions } from "../../../sdk/records/commandSender";
import { startUnreliableEndpoint, type UnreliableEndpoint } from "../../support/endpoints/unreliableEndpoint";

export const RAW = "eth_sendRawTransaction";
export const gwei = (amount: number): bigint => parseUnits(String(amount), "gwei");

/** Stands for Ctrl-C. */
export class Interrupted extends Error {}

export interface RunOptions extends CommandOptions {
  /** The gas price in gwei. The default is 10. */
  readonly price?: number;
  /** Interrupts the run once it has broadcast this many transactions. */
  readonly stopAfter?: number;
  readonly signer?: Signer;
}

export type Body = (sender: CommandSender, record: CommandRecord) => Promise<unknown>;

/** An account on a chain whose pool takes any price, and whose blocks only take `minPrice`. */
export class CommandScene {
  minPrice = 0n;
  readonly lines: string[] = [];
  readonly broadcasts: Transaction[] = [];
  readonly payee = hexlify(randomBytes(20));

  private constructor(
    readonly endpoint: UnreliableEndpoint,
    readonly wallet: Wallet,
  ) {}

  static async start(): Promise<CommandScene> {
    const endpoint = await startUnreliableEndpoint();
    const scene = new CommandScene(endpoint, await endpoint.newWallet());
    await network.provider.send("evm_setAutomine", [false]);
    scene.restoreEndpoint();
    return scene;
  }

  /** Removes the faults. `first` may add some that come before the pool's usual behavior. */
  restoreEndpoint(first?: () => void): void {
    this.endpoint.reset();
    first?.();
    this.endpoint.inject(RAW, (pass, [raw]) => this.accept(pass, raw as string), Infinity);
  }

  async stop(): Promise<void> {
    await this.dropPending();
    await network.provider.send("evm_setAutomine", [true]);
    await this.endpoint.stop();
  }

  /** Runs a command as a program does. */
  async run(line: string, body: Body, { price = 10, stopAfter, signer = this.wallet, ...options }: RunOptions = {}) {
    const record = new CommandRecord({ line, identity: line }, 31_337n);
    let waits = 0;
    const say = (text: string): void => {
      this.lines.push(text);
      if (text.includes("waiting for transaction") && ++waits === stopAfter) throw new Interrupted();
    };
    const fees = async () => ({ gasPrice: gwei(price) });
    try {
      const sender = await CommandSender.open(record, signer, { pollMs: 0, timeoutMs: 30_000, say, fees, ...options });
      const result = await body(sender, record);
      await record.discard();
      return result;
    } catch (error) {
      if (error instanceof Interrupted) return error;
      await record.suspend();
      throw error;
    }
  }

  /** Runs the command that pays these amounts of wei, one after another. */
  pay(amounts: readonly bigint[], options: RunOptions = {}): Promise<unknown> {
    const body: Body = async (sender) => {
      for (const value of amounts) await sender.send(`Pay ${value}`, { to: this.payee, value, gasLimit: 21_000n });
    };
    return this.run(`pay ${amounts.join(" ")}`, body, options);
  }

  /** Broadcasts a payment of which there is no record. */
  async payDirectly(value: bigint, price: number): Promise<void> {
    const request = { to: this.payee, value, gasLimit: 21_000n, gasPrice: gwei(price) };
    await this.wallet.connect(ethers.provider).sendTransaction(request);
  }

  /** Returns what the payee has once everything in the pool has been mined. */
  async paid(): Promise<bigint> {
    await network.provider.send("evm_mine");
    return ethers.provider.getBalance(this.payee);
  }

  async dropPending(): Promise<void> {
    const { transactions } = await network.provider.send("eth_getBlockByNumber", ["pending", false]);
    for (const hash of transactions) await network.provider.send("hardhat_dropTransaction", [hash]);
  }

  get output(): string {
    return this.lines.join("\n");
  }

  private async accept(pass: () => Promise<unknown>, raw: string): Promise<unknown> {
    const transaction = Transaction.from(raw);
    this.broadcasts.push(transaction);
    const hash = await pass();
    if ((transaction.maxFeePerGas ?? 0n) >= this.minPrice) await network.provider.send("evm_mine");
    return hash;
  }
}
