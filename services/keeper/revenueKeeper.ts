import { ZeroAddress, toQuantity } from "ethers";
import { COS_TOKEN } from "../../protocol/abi/cosToken";
import { gasLimitFor } from "../../runtime/txManager/fees/gasLimit";
import { requireGasBalance, type KeeperDeps } from "./job";

const DAY_MS = 86_400_000;
/** Pause between two checks. Revenue that could not be forwarded is tried again at the next check. */
const CHECK_MS = 3_600_000;
/** Maximum number of transactions per contract, token and day. Nobody reimburses their gas. */
const MAX_DAILY_TRANSACTIONS = 20;
/** Maximum gas estimate for forwarding revenue, which normally takes about 200,000 gas. */
const MAX_GAS = 500_000n;
/** Revenue in BNB is forwarded once it would pay for this much gas, which is about 100 times the cost of doing so. */
const MIN_GAS_VALUE = 20_000_000n;
/**
 * Revenue in a token is forwarded once it reaches the total supply divided by this number, which is 100 for COS. The
 * keeper knows no prices, and a share of the supply does not depend on the token's decimals or unit price.
 */
const SUPPLY_DIVISOR = 10_000_000n;

/** The revenue that a contract holds for one game in one token. */
export interface Holding {
  /** The token's address, or the zero address for BNB. */
  readonly token: string;
  /** The view call that returns the amount. */
  readonly amountCall: { readonly to: string; readonly data: string };
  /** The calldata that makes the contract forward the amount. */
  readonly data: string;
}

export type RevenueDeps = Pick<KeeperDeps, "chainId" | "request" | "txManager" | "store" | "clock" | "log">;

/** Forwards the game revenue that one contract holds, at most once per UTC day for each game and token. */
export class RevenueKeeper {
  /** The monotonic time of the next check. */
  private nextCheck = -Infinity;

  /** @param findHoldings Lists a bounded number of the contract's holdings, with each token's largest first. */
  constructor(
    private readonly deps: RevenueDeps,
    private readonly contract: string,
    private readonly findHoldings: (signal: AbortSignal) => Promise<readonly Holding[]>,
  ) {}

  /** Checks the holdings if the last check was at least an hour ago. Otherwise, it makes no request. */
  async round(signal: AbortSignal): Promise<void> {
    const { clock } = this.deps;
    if (clock.monotonic() < this.nextCheck) return;
    const holdings = await this.findHoldings(signal);
    this.nextCheck = clock.monotonic() + CHECK_MS;
    for (const token of new Set(holdings.map((holding) => holding.token))) {
      const ofToken = holdings.filter((holding) => holding.token === token);
      await this.forwardToken(token, ofToken, signal).catch((error) => this.report(error, { token }, signal));
    }
  }

  private async forwardToken(token: string, holdings: readonly Holding[], signal: AbortSignal): Promise<void> {
    const day = Math.floor(this.deps.clock.now() / DAY_MS);
    const minimum = await this.minimumOf(token, signal);
    for (const holding of holdings) {
      const key = await this.freeKey(day, holding);
      if (key === undefined) continue;
      await this.forward(key, holding, minimum, signal).catch((error) => this.report(error, holding, signal));
    }
  }

  /**
   * Returns an unused transaction key of the day, or undefined if none is left or the holding already had one. The
   * transaction manager stores a key before it sends and keeps it for at least a day, so both limits survive a restart.
   */
  private async freeKey(day: number, { token, data }: Holding): Promise<string | undefined> {
    const { chainId, txManager, store } = this.deps;
    for (let slot = 0; slot < MAX_DAILY_TRANSACTIONS; slot++) {
      const key = `revenue ${this.contract} ${token} ${day} ${slot}`;
      const sent = await store.transactions.find({ chainId, sender: txManager.address, key });
      if (sent === undefined) return key;
      if (sent.data === data) return undefined;
    }
    return undefined;
  }

  private async forward(key: string, holding: Holding, minimum: bigint, signal: AbortSignal): Promise<void> {
    const { txManager, log } = this.deps;
    const { token, amountCall, data } = holding;
    const to = this.contract;
    const amount = await this.readNumber("eth_call", [amountCall, "latest"], signal);
    if (amount === 0n || amount < minimum) return;
    const simulated = { from: txManager.address, to, data, gas: toQuantity(MAX_GAS) };
    const gas = await this.readNumber("eth_estimateGas", [simulated], signal);
    if (gas > MAX_GAS) throw new RangeError(`The call needs ${gas} gas, but the keeper pays for at most ${MAX_GAS}.`);
    const gasLimit = gasLimitFor(gas);
    await requireGasBalance(this.deps, gasLimit * (await txManager.prices(signal)).gas, signal);
    const { hash, succeeded } = await txManager.submit({ key, to, data, gasLimit }, signal);
    log.info({ contract: to, token, amount: `${amount}`, hash, succeeded }, "revenue transaction sent");
  }

  /** Returns the smallest amount of a token that is worth a transaction. */
  private async minimumOf(token: string, signal: AbortSignal): Promise<bigint> {
    if (token === ZeroAddress) return MIN_GAS_VALUE * (await this.deps.txManager.prices(signal)).gas;
    const call = { to: token, data: COS_TOKEN.encodeFunctionData("totalSupply") };
    return (await this.readNumber("eth_call", [call, "latest"], signal)) / SUPPLY_DIVISOR;
  }

  private async readNumber(method: string, params: readonly unknown[], signal: AbortSignal): Promise<bigint> {
    return BigInt(`${await this.deps.request(method, params, signal)}`);
  }

  /** Logs a failure, so that the check continues with the next game or token unless the keeper is stopping. */
  private report(error: unknown, { token, data }: Partial<Holding>, signal: AbortSignal): void {
    signal.throwIfAborted();
    this.deps.log.warn({ error, contract: this.contract, token, data }, "failed to forward revenue");
  }
}
