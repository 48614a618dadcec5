import { hexlify, randomBytes } from "ethers";
import type { AbiTypes, Args, ContractAbi, FunctionName, Returned } from "../../protocol/contractAbi";
import { ChainAccess } from "../../relayer/app/chainAccess";
import { RESERVE_GAS } from "../../runtime/txManager/fees/gasLimit";
import type { ChainConfig } from "../../relayer/config/config";
import { sendOnce, type Call, type SendDeps, type Sent } from "../../relayer/layer2/contract/sendOnce";
import { lastAttempt } from "../../relayer/store/submitAttempt";
import { decodeCallResult } from "../../runtime/chain/callResult";
import type { Caller, VisitorRpc } from "../../runtime/chain/endpoints/visitorRpc";
import { ReadCache } from "../../runtime/chain/readCache";
import type { ChainReader, Clock, GasMarket } from "../../runtime/ports";

/** Time for which the balance and the gas price are cached, because anyone can trigger these lookups with a request. */
const CACHE_TTL_MS = 10_000;

/** The reason that `send` returns if a call would use more of the gas reserve than it may. */
export const UNAFFORDABLE = "the sponsor cannot afford it";

interface AccountDeps extends SendDeps {
  readonly txManager: SendDeps["txManager"] & GasMarket;
  readonly reader: Pick<ChainReader, "estimateGas" | "finalized">;
  readonly clock: Clock;
  readonly visitors: VisitorRpc;
}

/** A call that has succeeded in a block which may not be final. */
interface Mined {
  readonly call: Call;
  readonly block: bigint;
  /**
   * Aborts when the lease under which the call was sent ends. The lease is this process's exclusive right to send from
   * the account.
   */
  readonly term: AbortSignal;
}

interface VisitorReads extends Pick<SponsorAccount, "view"> {
  /** Estimates the gas of a call from the sponsor's account. Throws ContractRevert if the call would revert. */
  estimate(call: Pick<Call, "to" | "data">, signal: AbortSignal): Promise<bigint>;
}

/** The sponsor's account on layer 1. */
export class SponsorAccount {
  readonly address: string;
  /** Balance in wei that is kept for forced transactions, claims and fraud proofs. */
  readonly reserve: bigint;
  /** Total cost in wei of the calls that are not mined yet. */
  private inFlight = 0n;
  private readonly mined = new Map<string, Mined>();
  private readonly access: ChainAccess;
  private readonly cache: ReadCache<bigint>;

  constructor(
    chain: ChainConfig,
    private readonly deps: AccountDeps,
  ) {
    this.address = deps.txManager.address;
    this.reserve = RESERVE_GAS * chain.maxGasPrice;
    this.cache = new ReadCache(CACHE_TTL_MS, deps.clock);
    this.access = new ChainAccess(chain);
  }

  /**
   * Returns the balance in wei that exceeds the reserve and the cost of pending calls. It is negative if the balance
   * does not cover them.
   * @param reservePercent The part of the reserve that counts as spare.
   */
  async spare(signal: AbortSignal, reservePercent = 0): Promise<bigint> {
    return this.spareOf(await this.balance(signal), reservePercent);
  }

  /** Returns another account's balance in wei, from a single RPC endpoint. The result is unverified. */
  balanceOf(address: string, signal: AbortSignal): Promise<bigint> {
    return this.access.balance(address, signal);
  }

  /** Returns the cost in wei of an amount of gas at the current gas price. */
  async costOf(gas: bigint, signal: AbortSignal): Promise<bigint> {
    return gas * (await this.cache.get("price", async () => (await this.deps.txManager.prices(signal)).gas));
  }

  /** Estimates the gas of a plain payment to an unused address, for which some chains charge more. */
  paymentGas(signal: AbortSignal): Promise<bigint> {
    return this.cache.get("payment gas", async () => {
      // A node does not estimate a payment that the sender cannot afford.
      const value = (await this.balance(signal)) > 0n ? 1n : 0n;
      const payment = { from: this.address, to: hexlify(randomBytes(20)), data: "0x", value };
      return this.deps.reader.estimateGas(payment, signal);
    });
  }

  /**
   * Calls a view function on a single RPC endpoint. The result is unverified, so use it only for values that a contract
   * checks again.
   */
  view<Abi extends AbiTypes, Name extends FunctionName<Abi>>(
    abi: ContractAbi<Abi>,
    to: string,
    name: Name,
    args: Args<Abi, Name>,
    signal: AbortSignal,
  ): Promise<Returned<Abi, Name>> {
    return this.access.view(abi, to, name, args, signal);
  }

  /**
   * Returns the functions with which a request reads the chain. They call the visitors' RPC endpoint, and throw
   * RATE_LIMITED if `caller` has caused too many calls.
   */
  forVisitor(caller: Caller): VisitorReads {
    const { visitors } = this.deps;
    return {
      view: async (abi, to, name, args, signal) =>
        decodeCallResult(abi, name, await visitors.call(caller, to, abi.encodeFunctionData(name, args), signal)),
      estimate: async (call, signal) =>
        BigInt(`${await visitors.request(caller, "eth_estimateGas", [{ from: this.address, ...call }], signal)}`),
    };
  }

  /**
   * Sends a call at most once per key (see `sendOnce`). Returns `UNAFFORDABLE` if its value and its `maxGas` exceed the
   * spare balance.
   * @param reservePercent The part of the reserve that the call may use.
   */
  async send(key: string, call: Call, signal: AbortSignal, reservePercent = 0): Promise<Sent> {
    const { value = 0n, maxGas } = call;
    const cost = value + (maxGas === undefined ? 0n : await this.costOf(maxGas, signal));
    if (cost > this.spareOf(await this.balance(signal), reservePercent)) return UNAFFORDABLE;
    this.inFlight += cost;
    return this.sendWatched(key, call, signal).finally(() => {
      this.inFlight -= cost;
      this.cache.delete("balance");
    });
  }

  /** True if `sender` is the sponsor's account, or an earlier account from which it sent the payment with this key. */
  async isOwnPayer(sender: string, key: string): Promise<boolean> {
    if (sender === this.address) return true;
    const { store, rollup } = this.deps;
    // The rows of calls with a value are never pruned.
    return (await lastAttempt(store, { chainId: rollup.chainId, sender, key })).row !== undefined;
  }

  /**
   * Checks each mined call again once its block height is final. If a reorg dropped the call, the transaction manager
   * resends it with the same nonce. After a restart or a lost lease, a dropped call may wait until the account's next
   * transaction.
   */
  async step(signal: AbortSignal): Promise<void> {
    if (this.mined.size === 0) return;
    const { reader, store, rollup } = this.deps;
    const { number: final } = await reader.finalized(signal);
    for (const [key, { call, block, term }] of [...this.mined]) {
      if (block > final) continue;
      const { row } = await lastAttempt(store, { chainId: rollup.chainId, sender: this.address, key });
      // Do not send a new transaction here, because the checks that led to the call would have to be repeated.
      if (term.aborted || row === undefined || row.status === "abandoned") this.mined.delete(key);
      else await this.sendWatched(key, call, signal, final);
    }
  }

  /** Sends a call. If it succeeds in a block after `final`, it is remembered so that `step` can check it for reorgs. */
  private async sendWatched(key: string, call: Call, term: AbortSignal, final = 0n): Promise<Sent> {
    const sent = await sendOnce(this.deps, key, call, term);
    const block = typeof sent !== "string" && sent.outcome.succeeded ? sent.outcome.blockNumber : 0n;
    if (block > final) this.mined.set(key, { call, block, term });
    else this.mined.delete(key);
    return sent;
  }

  private balance(signal: AbortSignal): Promise<bigint> {
    return this.cache.get("balance", () => this.access.balance(this.address, signal));
  }

  private spareOf(balance: bigint, reservePercent: number): bigint {
    return balance - (this.reserve * BigInt(100 - reservePercent)) / 100n - this.inFlight;
  }
}

/** True if a call was mined and has not reverted. */
export const succeeded = (sent: Sent): boolean => typeof sent !== "string" && sent.outcome.succeeded;
