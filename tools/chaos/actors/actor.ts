import { setTimeout as delay } from "node:timers/promises";
import { Wallet, isError, type JsonRpcProvider, type TransactionReceipt } from "ethers";
import type { Fetch } from "../../../sdk/transport/fetch";

/** A call that an actor sends to a chain. */
export interface Call {
  readonly to: string;
  readonly data: string;
  readonly value?: bigint;
  readonly gasLimit?: bigint;
}

/** An amount of wei that exceeds the L1 queue fee at any backlog. The excess is refunded. */
export const AMPLE_PRICE = 10n ** 18n;

const POLL_MS = 250;
const TIMEOUT_MS = 15_000;
const GAS_LIMIT = 900_000n;
/** A maximum fee per gas that is above every simulated fee spike, so that the test traffic is always mined. */
const FEE = 1_000_000_000_000n;
const TIP = 1_000_000_000n;

/**
 * Returns a `fetch` whose requests appear to come from another IP address. It sets `x-forwarded-for`, so the server
 * must trust a proxy on this machine.
 */
export const fetchFrom =
  (address: string): Fetch =>
  (url, init) =>
    fetch(url, { ...init, headers: { ...init?.headers, "x-forwarded-for": address } });

/** Thrown if a transaction reverted or was not mined in time. */
class NotDone extends Error {
  constructor(what: string) {
    super(what);
    this.name = "NotDone";
  }
}

/** Sends an account's calls one at a time, and copes with reorgs that undo earlier ones. */
export class Actor {
  readonly address: string;
  /**
   * The fees of the next transactions in percent. They rise while an earlier transaction holds the nonce, because anvil
   * can leave one in its queue forever if it arrives while its predecessor is mined.
   */
  private feePercent = 100n;
  private last: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly wallet: Wallet,
    private readonly provider: JsonRpcProvider,
    private readonly chainId: number,
  ) {
    this.address = wallet.address;
  }

  /**
   * Sends a call and resolves when it is mined. A later reorg may still undo it.
   * @throws NotDone if the transaction reverts or is not mined in time.
   */
  async send(call: Call, signal: AbortSignal): Promise<TransactionReceipt> {
    return (await this.sendAll([call], signal))[0] as TransactionReceipt;
  }

  /** Sends calls without waiting in between. Throws NotDone if one of them fails. */
  sendAll(calls: readonly Call[], signal: AbortSignal): Promise<readonly TransactionReceipt[]> {
    const run = this.last.then(() => this.sendNow(calls, signal));
    this.last = run.catch(() => undefined);
    return run;
  }

  private async sendNow(calls: readonly Call[], signal: AbortSignal): Promise<readonly TransactionReceipt[]> {
    const first = await this.provider.getTransactionCount(this.address, "latest");
    const maxFeePerGas = (FEE * this.feePercent) / 100n;
    const maxPriorityFeePerGas = (TIP * this.feePercent) / 100n;
    const fees = { type: 2, chainId: this.chainId, maxFeePerGas, maxPriorityFeePerGas };
    const raws: string[] = [];
    for (const [index, { to, data, value = 0n, gasLimit = GAS_LIMIT }] of calls.entries()) {
      raws.push(await this.wallet.signTransaction({ ...fees, nonce: first + index, to, data, value, gasLimit }));
    }
    const sent = raws.map((raw) => this.provider.send("eth_sendRawTransaction", [raw]) as Promise<string>);
    const hashes = await Promise.all(sent).catch((error: unknown) => {
      if (isError(error, "REPLACEMENT_UNDERPRICED")) this.feePercent += 25n;
      throw error;
    });
    const deadline = performance.now() + TIMEOUT_MS;
    const receipts: TransactionReceipt[] = [];
    for (const hash of hashes) receipts.push(await this.mined(hash, deadline, signal));
    this.feePercent = 100n;
    return receipts;
  }

  private async mined(hash: string, deadline: number, signal: AbortSignal): Promise<TransactionReceipt> {
    for (;;) {
      const receipt = await this.provider.getTransactionReceipt(hash);
      if (receipt?.status === 1) return receipt;
      if (receipt !== null) throw new NotDone(`${hash} reverted`);
      if (performance.now() > deadline) throw new NotDone(`${hash} is in no block`);
      await delay(POLL_MS, undefined, { signal });
    }
  }
}
