import { toQuantity } from "ethers";
import { DAY_MS } from "../../protocol/durations";
import type { Clock } from "../../runtime/ports";
import { gasLimitFor } from "../../runtime/txManager/fees/gasLimit";
import { requireGasBalance, type KeeperDeps } from "./job";
import { revenueMinimum } from "./revenueMinimum";

/** Pause between two checks. Revenue that could not be forwarded is tried again at the next check. */
const CHECK_MS = 3_600_000;
/** Maximum number of transactions per contract, token and day. Nobody reimburses their gas. */
export const MAX_DAILY_TRANSACTIONS = 20;
/** Maximum gas estimate for forwarding revenue, which normally takes about 200,000 gas. */
const MAX_GAS = 500_000n;

/** Returns the number of the current UTC day. */
export const dayOf = (clock: Pick<Clock, "now">): number => Math.floor(clock.now() / DAY_MS);

/** The revenue that a contract holds for one game in one token. */
export interface Holding {
  /** The token's address, or the zero address for BNB. */
  readonly token: string;
  /** Reads the amount from the chain. */
  amountOf(signal: AbortSignal): Promise<bigint>;
  /** Returns the calldata that makes the contract forward the amount, or undefined if it cannot do so yet. */
  dataOf(signal: AbortSignal): Promise<string | undefined>;
}

export type RevenueDeps = Pick<KeeperDeps, "chainId" | "request" | "txManager" | "store" | "clock" | "log">;

/** Forwards the game revenue that one contract holds, at most once per UTC day for each game and token. */
export class RevenueKeeper {
  /** The monotonic time of the next check. */
  private nextCheck = -Infinity;

  /** @param findHoldings Lists the contract's holdings, with each token's largest first. */
  constructor(
    private readonly deps: RevenueDeps,
    private readonly contract: string,
    private readonly findHoldings: (signal: AbortSignal) => Promise<readonly Holding[]>,
    private readonly maxGas = MAX_GAS,
  ) {}

  /** Checks the holdings if the last check was at least an hour ago. Otherwise, it makes no request. */
  async round(signal: AbortSignal): Promise<void> {
    const { clock } = this.deps;
    if (clock.monotonic() < this.nextCheck) return;
    const holdings = await this.findHoldings(signal);
    this.nextCheck = clock.monotonic() + CHECK_MS;
    for (const token of new Set(holdings.map((holding) => holding.token))) {
      const ofToken = holdings.filter((holding) => holding.token === token);
      await this.forwardToken(token, ofToken, signal).catch((error) => this.report(error, token, signal));
    }
  }

  private async forwardToken(token: string, holdings: readonly Holding[], signal: AbortSignal): Promise<void> {
    const minimum = await revenueMinimum(this.deps, token, signal);
    for (const holding of holdings) {
      await this.forward(holding, minimum, signal).catch((error) => this.report(error, token, signal));
    }
  }

  /**
   * Returns an unused transaction key of the day, or undefined if none is left or the holding already had one. The
   * transaction manager stores a key before it sends and keeps it for at least a day, so both limits survive a restart.
   */
  private async freeKey(token: string, data: string): Promise<string | undefined> {
    const { chainId, txManager, store, clock } = this.deps;
    const day = dayOf(clock);
    for (let slot = 0; slot < MAX_DAILY_TRANSACTIONS; slot++) {
      const key = `revenue ${this.contract} ${token} ${day} ${slot}`;
      const sent = await store.transactions.find({ chainId, sender: txManager.address, key });
      if (sent === undefined) return key;
      if (sent.data === data) return undefined;
    }
    return undefined;
  }

  private async forward(holding: Holding, minimum: bigint, signal: AbortSignal): Promise<void> {
    const { txManager, request, log } = this.deps;
    const { contract: to, maxGas } = this;
    const { token } = holding;
    const data = await holding.dataOf(signal);
    if (data === undefined) return;
    const key = await this.freeKey(token, data);
    if (key === undefined) return;
    const amount = await holding.amountOf(signal);
    if (amount === 0n || amount < minimum) return;
    const simulated = { from: txManager.address, to, data, gas: toQuantity(maxGas) };
    const gas = BigInt(`${await request("eth_estimateGas", [simulated], signal)}`);
    if (gas > maxGas) throw new RangeError(`The call needs ${gas} gas, but the keeper pays for at most ${maxGas}.`);
    const gasLimit = gasLimitFor(gas);
    await requireGasBalance(this.deps, gasLimit * (await txManager.prices(signal)).gas, signal);
    const { hash, succeeded } = await txManager.submit({ key, to, data, gasLimit }, signal);
    log.info({ contract: to, token, amount: `${amount}`, hash, succeeded }, "revenue transaction sent");
  }

  /** Logs a failure, so that the check continues with the next game or token unless the keeper is stopping. */
  private report(error: unknown, token: string, signal: AbortSignal): void {
    signal.throwIfAborted();
    this.deps.log.warn({ error, contract: this.contract, token }, "failed to forward revenue");
  }
}
