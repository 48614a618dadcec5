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
import { MAX_TRANSACTION_GAS } from "../../protocol/chains";
import type { AbiTypes, AnyAbi, Args, ContractAbi, FunctionName, Returned } from "../../protocol/contractAbi";
import { withGasMargin } from "../../protocol/gasMargin";
import { parseRevert } from "../../protocol/revertData";
import { SdkError } from "../errors";
import { explainContractError } from "./contractErrors";
import { firstBlockWhere } from "./logs/firstBlockWhere";
import { searchLogs, type ProviderSearch } from "./logs/searchLogs";
import { UNFUNDED } from "./preparedCall";
import { hasReverted } from "./awaitReceipt";
import { sendAndConfirm, type Request } from "./sendAndConfirm";

/** The number of transaction receipts to request concurrently. */
const RECEIPTS_AT_ONCE = 16;

/** The optional parts of a transaction that {@link ContractClient.write} sends. */
export interface WriteOptions {
  /** The amount of the native token to send, in wei. */
  readonly value?: bigint;
  /** The number of accounts that the call can pay in turn, each of which needs room in the gas limit. */
  readonly recipients?: number;
}

/** A signer that sends a client's transactions itself, as a command's does in order to record them. */
export interface SendsCalls {
  /** @param what Describes the transaction to the user. */
  sendCall(what: string, request: Request): Promise<TransactionReceipt>;
}

/** A typed client for one contract. It reads through a provider and sends transactions through a signer. */
export class ContractClient<Abi extends AbiTypes> {
  /**
   * @param calls The ABIs of other contracts that this contract calls. They are used to decode errors that bubble up
   * from those contracts.
   */
  constructor(
    readonly address: string,
    readonly abi: ContractAbi<Abi>,
    readonly provider: Provider,
    private readonly calls: readonly AnyAbi[] = [],
  ) {}

  /**
   * Calls a function with `eth_call`. Returns its only result, or all of them if it has several.
   * @throws `CHAIN_REVERTED` with the contract's error if the call reverts, or `CHAIN_FAILED` if the request fails.
   */
  async read<Name extends FunctionName<Abi>>(
    method: Name,
    args: Args<Abi, Name>,
    blockTag?: number,
  ): Promise<Returned<Abi, Name>> {
    const data = this.abi.encodeFunctionData(method, args);
    try {
      const response = await this.provider.call({
        to: this.address,
        data,
        ...(blockTag !== undefined && { blockTag }),
      });
      return this.abi.decodeReturned(method, response);
    } catch (cause) {
      throw this.explain(method, cause);
    }
  }

  /**
   * Sends a transaction with a margin on its estimated gas, and waits until it is mined. The margin is smaller if the
   * signer cannot afford all of it, so that it never makes a player miss a deadline.
   * @throws `CHAIN_REVERTED` with the contract's error if the transaction reverts, `CHAIN_UNFUNDED` if the signer
   * cannot pay for it, or `CHAIN_FAILED` for any other failure.
   */
  async write<Name extends FunctionName<Abi>>(
    signer: Signer | (Signer & SendsCalls),
    method: Name,
    args: Args<Abi, Name>,
    { value = 0n, recipients = 0 }: WriteOptions = {},
  ): Promise<TransactionReceipt> {
    const data = this.abi.encodeFunctionData(method, args);
    try {
      const request = { to: this.address, data, value };
      const estimate = await signer.estimateGas(request);
      const wanted = withGasMargin(estimate, recipients);
      const affordable = await this.affordableGas(signer, value);
      // If the balance does not even cover the estimate, a lower limit cannot help.
      const gasLimit = affordable >= estimate && affordable < wanted ? affordable : wanted;
      if ("sendCall" in signer) return await signer.sendCall(`Call ${method}`, { ...request, gasLimit });
      return await sendAndConfirm(signer, { ...request, gasLimit });
    } catch (cause) {
      throw this.explain(method, cause);
    }
  }

  /**
   * Reads the contract's logs from the newest block of a range back, and returns them oldest first.
   * @throws `CHAIN_FAILED` if the RPC endpoint does not serve them.
   */
  logs(search: Omit<ProviderSearch, "address">): Promise<readonly Log[]> {
    return searchLogs(this.provider, { ...search, address: this.address }).catch((cause: unknown) => {
      throw this.explain("getLogs", cause);
    });
  }

  /** Returns the latest block whose timestamp is at or before `second`, a Unix time, or else the first block. */
  async blockAt(second: bigint): Promise<number> {
    const isLater = ({ timestamp }: Block): boolean => BigInt(timestamp) > second;
    const latest = await this.block("latest");
    if (!isLater(latest)) return latest.number;
    const later = await firstBlockWhere(latest.number, async (number) => isLater(await this.block(number)));
    return Math.max(0, later - 1);
  }

  /**
   * Returns the oldest block for which the RPC endpoint shows that a lasting change had happened. A node that keeps no
   * old state shows it only for recent blocks, so the change is in that block or an earlier one.
   * @param hasHappened Reads the state of a block. It must be true for the latest one.
   */
  async blockSince(hasHappened: (block: number) => Promise<boolean>): Promise<number> {
    const { number } = await this.block("latest");
    return firstBlockWhere(number, (block) => hasHappened(block).catch(() => false));
  }

  /**
   * Returns the contract's logs that match `topics` from all blocks whose timestamp equals `second`. This is a fallback
   * for RPC endpoints that do not support `eth_getLogs`. It reads transaction receipts instead, which takes one request
   * for each transaction in those blocks.
   */
  async logsOfSecond(topics: readonly (string | null)[], second: bigint): Promise<readonly Log[]> {
    const isMeant = (log: Log): boolean =>
      log.address.toLowerCase() === this.address.toLowerCase() &&
      topics.every((topic, index) => topic === null || topic === log.topics[index]);
    const found: Log[] = [];
    let block = await this.block(await this.blockAt(second));
    while (BigInt(block.timestamp) === second) {
      found.unshift(...(await this.logsIn(block)).filter(isMeant));
      block = await this.block(block.number - 1);
    }
    return found;
  }

  /** Returns the timestamp of the latest block, in Unix seconds. Contracts use this as the current time. */
  async time(): Promise<bigint> {
    return BigInt((await this.block("latest")).timestamp);
  }

  /** Returns the highest gas limit that a signer can pay for in advance, in addition to `value` wei. */
  private async affordableGas(signer: Signer, value: bigint): Promise<bigint> {
    const balance = await this.provider.getBalance(await signer.getAddress());
    const { maxFeePerGas, gasPrice } = await this.provider.getFeeData();
    const price = maxFeePerGas ?? gasPrice ?? 0n;
    return price === 0n ? MAX_TRANSACTION_GAS : (balance - value) / price;
  }

  private async block(tag: BlockTag): Promise<Block> {
    const block = await this.provider.getBlock(tag).catch((cause: unknown) => {
      throw this.explain("getBlock", cause);
    });
    if (block === null) throw new SdkError("CHAIN_FAILED", { context: { method: "getBlock" } });
    return block;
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
    if (hasReverted(cause)) {
      return new SdkError("CHAIN_REVERTED", { context: { method, error: "unknown", args: [] }, cause });
    }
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

  /**
   * Decodes revert data with the known ABIs. Returns `null` if the data is empty or malformed, or if no ABI declares
   * the error.
   */
  private errorIn(data: string): ErrorDescription | null {
    const parsed = [this.abi, ...this.calls].map((abi) => parseRevert(abi.dynamic, data));
    return parsed.find((error) => error !== null) ?? null;
  }
}
