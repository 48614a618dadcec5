import {
  isCallException,
  type Block,
  type BlockTag,
  type ErrorDescription,
  type Log,
  type Provider,
  type Signer,
  type TransactionReceipt,
} from "ethers";
import type { AbiTypes, AnyAbi, Args, ContractAbi, FunctionName, Returned } from "../../protocol/contractAbi";
import { SdkError } from "../errors";
import { explainContractError } from "./contractErrors";
import { UNFUNDED } from "./preparedCall";

/** Most blocks per `eth_getLogs`: the limit of BSC's endpoints. */
const LOG_BLOCKS = 5_000;
/** Fewest blocks to try: an endpoint that refuses so few serves no logs. */
const MIN_LOG_BLOCKS = 250;
/** Receipts that are requested at the same time. */
const RECEIPTS_AT_ONCE = 16;
/** First distance from the newest block at which an earlier one is looked for; it doubles. */
const FIRST_DISTANCE = 16;

/** Client of one contract: reads through the provider, writes through a signer. */
export class ContractClient<Abi extends AbiTypes> {
  /** @param calls ABIs of the contracts that it calls, whose errors it passes on. */
  constructor(
    readonly address: string,
    readonly abi: ContractAbi<Abi>,
    readonly provider: Provider,
    private readonly calls: readonly AnyAbi[] = [],
  ) {}

  /**
   * Returns a function's only result, or all of them if it has several. Throws CHAIN_REVERTED with the contract's error,
   * or CHAIN_FAILED.
   */
  async read<Name extends FunctionName<Abi>>(method: Name, args: Args<Abi, Name>): Promise<Returned<Abi, Name>> {
    const data = this.abi.encodeFunctionData(method, args);
    try {
      const response = await this.provider.call({ to: this.address, data });
      return this.abi.decodeReturned(method, response);
    } catch (cause) {
      throw this.explain(method, cause);
    }
  }

  /** Sends and waits for `confirmations`. Throws CHAIN_REVERTED with the contract's error, CHAIN_UNFUNDED or CHAIN_FAILED. */
  async write<Name extends FunctionName<Abi>>(
    signer: Signer,
    method: Name,
    args: Args<Abi, Name>,
    value = 0n,
    confirmations = 1,
  ): Promise<TransactionReceipt> {
    const data = this.abi.encodeFunctionData(method, args);
    try {
      const sent = await signer.sendTransaction({ to: this.address, data, value });
      const receipt = await sent.wait(confirmations);
      if (receipt === null) throw new SdkError("CHAIN_FAILED", { context: { method } });
      return receipt;
    } catch (cause) {
      throw this.explain(method, cause);
    }
  }

  /**
   * Reads the contract's logs with these topics backwards from the newest block, until `isEnough` or `fromBlock`. After
   * a failure it halves the block range, down to {@link MIN_LOG_BLOCKS}.
   */
  async logsBackwards(
    topics: readonly (string | null)[],
    fromBlock: number,
    isEnough: (logs: readonly Log[]) => boolean,
  ): Promise<readonly Log[]> {
    let found: readonly Log[] = [];
    try {
      let to = await this.provider.getBlockNumber();
      let blocks = LOG_BLOCKS;
      while (to >= fromBlock) {
        const from = Math.max(fromBlock, to - blocks + 1);
        const filter = { address: this.address, topics: [...topics], fromBlock: from, toBlock: to };
        const logs = await this.provider.getLogs(filter).catch((cause: unknown) => {
          if (blocks / 2 < MIN_LOG_BLOCKS) throw cause;
          blocks /= 2;
          return undefined;
        });
        if (logs === undefined) continue;
        found = [...logs, ...found];
        if (isEnough(found)) return found;
        to = from - 1;
      }
      return found;
    } catch (cause) {
      throw this.explain("getLogs", cause);
    }
  }

  /**
   * Reads the contract's logs with these topics from all receipts of one second, for endpoints that serve no logs. Takes
   * as many requests as there are transactions.
   */
  async logsOfSecond(topics: readonly (string | null)[], second: bigint): Promise<readonly Log[]> {
    const isMeant = (log: Log): boolean =>
      log.address.toLowerCase() === this.address.toLowerCase() &&
      topics.every((topic, index) => topic === null || topic === log.topics[index]);
    const found: Log[] = [];
    let block = await this.blockAt(second);
    while (BigInt(block.timestamp) === second) {
      found.unshift(...(await this.logsIn(block)).filter(isMeant));
      block = await this.block(block.number - 1);
    }
    return found;
  }

  /** Timestamp of the latest block, in unix seconds: the contracts' clock. */
  async time(): Promise<bigint> {
    return BigInt((await this.block("latest")).timestamp);
  }

  private async block(tag: BlockTag): Promise<Block> {
    const block = await this.provider.getBlock(tag).catch((cause: unknown) => {
      throw this.explain("getBlock", cause);
    });
    if (block === null) throw new SdkError("CHAIN_FAILED", { context: { method: "getBlock" } });
    return block;
  }

  /** Finds the newest block that is not later than a second. */
  private async blockAt(second: bigint): Promise<Block> {
    const isLater = ({ timestamp }: Block): boolean => BigInt(timestamp) > second;
    let later = await this.block("latest");
    let found = later;
    for (let distance = FIRST_DISTANCE; isLater(found) && found.number > 0; distance *= 2) {
      later = found;
      found = await this.block(Math.max(0, found.number - distance));
    }
    while (later.number - found.number > 1) {
      const middle = await this.block(Math.floor((found.number + later.number) / 2));
      if (isLater(middle)) later = middle;
      else found = middle;
    }
    return found;
  }

  /** Reads all logs of a block from its receipts. */
  private async logsIn({ transactions }: Block): Promise<readonly Log[]> {
    const logs: Log[] = [];
    for (let at = 0; at < transactions.length; at += RECEIPTS_AT_ONCE) {
      const some = transactions.slice(at, at + RECEIPTS_AT_ONCE);
      const receipts = await Promise.all(some.map((hash) => this.provider.getTransactionReceipt(hash)));
      logs.push(...receipts.flatMap((receipt) => receipt?.logs ?? []));
    }
    return logs;
  }

  private explain(method: string, cause: unknown): SdkError {
    if (cause instanceof SdkError) return cause;
    if (!isCallException(cause)) {
      return new SdkError(UNFUNDED.test(`${cause}`) ? "CHAIN_UNFUNDED" : "CHAIN_FAILED", {
        context: { method },
        cause,
      });
    }
    const parsed = typeof cause.data === "string" ? this.errorIn(cause.data) : null;
    const error = parsed?.name ?? cause.revert?.name ?? "unknown";
    const args = (parsed?.args ?? cause.revert?.args ?? []) as readonly unknown[];
    return new SdkError("CHAIN_REVERTED", {
      context: { method, error, args: [...args], ...explainContractError(error) },
      cause,
    });
  }

  /** Null if the revert data is empty or malformed. */
  private errorIn(data: string): ErrorDescription | null {
    try {
      return (
        [this.abi, ...this.calls].map((abi) => abi.dynamic.parseError(data)).find((error) => error !== null) ?? null
      );
    } catch {
      return null;
    }
  }
}
