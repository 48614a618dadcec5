import { id, toQuantity } from "ethers";
import { network } from "hardhat";
import { steadyClock } from "../../../tools/hardhat/steadyClock";

interface RpcTransaction {
  readonly hash: string;
  readonly from: string;
  readonly to: string | null;
  readonly input: string;
  readonly value: string;
}

interface RpcReceipt {
  readonly status: string;
  readonly logs: readonly { readonly address: string; readonly topics: readonly string[]; readonly data: string }[];
}

/** The events that move or approve tokens and items. Their arguments are compared, unlike those of other events. */
const TRANSFERS: ReadonlySet<string | undefined> = new Set([
  id("Transfer(address,address,uint256)"),
  id("Approval(address,address,uint256)"),
  id("TransferSingle(address,address,address,uint256,uint256)"),
  id("TransferBatch(address,address,address,uint256[],uint256[])"),
]);
/** The length of `0x` and a function selector. */
const SELECTOR_LENGTH = 10;

const send = <Result>(method: string, ...params: unknown[]): Promise<Result> =>
  network.provider.send(method, params) as Promise<Result>;

async function headHash(): Promise<string> {
  return (await send<{ hash: string }>("eth_getBlockByNumber", "latest", false)).hash;
}

async function transactionsIn(block: string): Promise<readonly RpcTransaction[]> {
  return (await send<{ transactions: RpcTransaction[] }>("eth_getBlockByNumber", block, true)).transactions;
}

async function describeTransaction({ hash, from, to, input, value }: RpcTransaction): Promise<string> {
  const { status, logs } = await send<RpcReceipt>("eth_getTransactionReceipt", hash);
  const events = logs.map(({ address, topics, data }) =>
    TRANSFERS.has(topics[0]) ? [address, ...topics, data].join(" ") : `${address} ${topics[0]}`,
  );
  const call = `${from} calls ${input.slice(0, SELECTOR_LENGTH)} of ${to} with ${BigInt(value)} wei`;
  return [Number(status) === 1 ? call : `reverted: ${call}`, ...events].join("\n  ");
}

/**
 * The tests' chain from a starting state on. Each block is one second later than its parent, so that an amount that
 * depends on the time is the same in every run.
 */
export class Chain implements Disposable {
  private readonly wasSteady = steadyClock.isOn;
  private snapshot = "";
  private startBlock = 0;
  /** True while broadcast transactions stay in the pool. */
  private isHolding = false;
  /** The results of simulations, by the latest block's hash and the request. */
  private readonly simulations = new Map<string, unknown>();

  static async start(): Promise<Chain> {
    const chain = new Chain();
    steadyClock.isOn = true;
    await send("evm_mine");
    chain.startBlock = Number(await send("eth_blockNumber"));
    chain.snapshot = await send("evm_snapshot");
    return chain;
  }

  async restore(): Promise<void> {
    await send("evm_revert", this.snapshot);
    this.snapshot = await send("evm_snapshot");
  }

  /** Calls `act`, unless the same simulation has succeeded on the same block. Most runs repeat those of the first. */
  async simulate<Result>(request: string, act: () => Promise<Result>): Promise<Result> {
    if (this.isHolding) return act();
    const head = await headHash();
    const key = `${head} ${request}`;
    if (this.simulations.has(key)) return this.simulations.get(key) as Result;
    const result = await act();
    if (!this.isHolding && (await headHash()) === head) this.simulations.set(key, result);
    return result;
  }

  /** Keeps transactions pending until {@link minePending} or {@link dropPending}. */
  async hold(): Promise<void> {
    this.isHolding = true;
    await send("evm_setAutomine", false);
  }

  async minePending(): Promise<void> {
    if (await this.stopHolding()) await send("evm_mine");
  }

  async dropPending(): Promise<void> {
    if (!(await this.stopHolding())) return;
    for (const { hash } of await transactionsIn("pending")) await send("hardhat_dropTransaction", hash);
  }

  /** Describes each transaction that was mined since the start: its sender, receiver, function, amounts and events. */
  async transactions(): Promise<string[]> {
    const head = Number(await send("eth_blockNumber"));
    const mined: RpcTransaction[] = [];
    for (let block = this.startBlock + 1; block <= head; block++) {
      mined.push(...(await transactionsIn(toQuantity(block))));
    }
    return Promise.all(mined.map(describeTransaction));
  }

  [Symbol.dispose](): void {
    steadyClock.isOn = this.wasSteady;
  }

  /** Returns false if the chain was not holding. */
  private async stopHolding(): Promise<boolean> {
    if (!this.isHolding) return false;
    this.isHolding = false;
    await send("evm_setAutomine", true);
    return true;
  }
}
