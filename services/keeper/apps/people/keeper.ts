import { toQuantity } from "ethers";
import { SAVINGS_MODULE } from "../../../../protocol/abi/savingsModule";
import type { Page } from "../../../../protocol/api/indexerApi";
import type { IndexedScheduledTx } from "../../../../protocol/apps/people/savingsApi";
import type { TransactionOutcome } from "../../../../runtime/ports";
import { gasLimitFor } from "../../../../runtime/txManager/fees/gasLimit";
import { backoffMs } from "../../../../sdk/backoff";
import { ownersOf, type SafeReader } from "../../../../sdk/chain/safeOwners";
import { dutyReserve, requireGasBalance, type KeeperDeps, type KeeperJob } from "../../job";
import { BARRED_SAFES_SCHEMA, openBarredSafes, type BarredSafes } from "./barredSafes";

/**
 * Maximum gas estimate for executing a scheduled transaction. Even with the gas limit's margin, this is less than an
 * attacker pays to create a new Safe with a scheduled transaction.
 */
const MAX_GAS = 200_000n;
/**
 * Maximum gas used by an execution that reverts because someone else executed or cancelled the scheduled transaction
 * just before.
 */
const RACE_GAS = 60_000n;
/** Maximum number of attempts per Safe in one round. */
const ATTEMPTS = 4;
/** Initial and maximum delay before a skipped scheduled transaction is tried again. The delay doubles each time. */
const BACKOFF = { firstMs: 60_000, maxMs: 3_600_000 } as const;
/** Number of attempts, one second apart, to read how an execution changed the keeper's balance. */
const CHECKS = 20;
/** Delay between requests for pages of due transactions, because the indexer rate-limits each IP address. */
const PAGE_MS = 200;
/** A scheduled transaction ID above all real ones. As a page cursor, it skips the rest of a Safe's transactions. */
const LAST_ID = 10 ** 14;

export interface SavingsDeps extends Pick<KeeperDeps, "request" | "txManager" | "clock" | "log"> {
  /** Address of `SavingsModule`. */
  readonly module: string;
  /** Fetches a page of due scheduled transactions from the indexer. */
  readonly dueScheduledTxs: (before: string | undefined, signal: AbortSignal) => Promise<Page<IndexedScheduledTx>>;
  readonly barred: BarredSafes;
}

interface Pause {
  readonly retries: number;
  readonly until: number;
}

/** Executes the due scheduled transactions of all savings Safes, one at a time, and collects their tips. */
export class Keeper {
  private pauses = new Map<string, Pause>();

  constructor(private readonly deps: SavingsDeps) {}

  /** Checks each due scheduled transaction once. It makes no RPC requests if none is due. */
  async round(signal: AbortSignal): Promise<void> {
    const { dueScheduledTxs, barred, clock, log } = this.deps;
    const pauses = new Map<string, Pause>();
    const attempts = new Map<string, number>();
    let before: string | undefined;
    do {
      const { rows, next } = await dueScheduledTxs(before, signal);
      before = next;
      for (const scheduledTx of rows) {
        const { safe, txId, dueAt } = scheduledTx;
        const name = `${safe}:${txId}:${dueAt}`;
        const pause = this.pauses.get(name);
        const count = attempts.get(safe) ?? 0;
        if (pause !== undefined) pauses.set(name, pause);
        if (clock.monotonic() < (pause?.until ?? 0)) continue;
        if (count === ATTEMPTS || (await barred.has(safe))) {
          if (next?.startsWith(safe)) before = `${safe}:${LAST_ID}`;
          continue;
        }
        attempts.set(safe, count + 1);
        const retries = pause === undefined ? 0 : pause.retries + 1;
        const until = clock.monotonic() + backoffMs(retries, BACKOFF);
        // Save the delay now, so that the next round gets further if this one ends early.
        for (const each of [pauses, this.pauses]) each.set(name, { retries, until });
        const reason = await this.attempt(scheduledTx, signal);
        if (reason !== undefined) log.debug({ safe, txId, reason }, "scheduled transaction skipped");
      }
    } while (before !== undefined);
    this.pauses = pauses;
  }

  /** Tries to execute a scheduled transaction. If it sends nothing, it returns the reason. */
  private async attempt(scheduledTx: IndexedScheduledTx, signal: AbortSignal): Promise<string | undefined> {
    const { module: to, request, txManager, log } = this.deps;
    const { safe, txId, call } = scheduledTx;
    if (call === undefined) return "the call data is unknown";
    if (scheduledTx.administers) return "only the Safe's key can execute it";
    const data = SAVINGS_MODULE.encodeFunctionData("run", [
      safe,
      txId,
      { ...call, value: BigInt(call.value), tip: BigInt(call.tip) },
    ]);
    const simulated = { from: txManager.address, to, data, gas: toQuantity(MAX_GAS) };
    const gas = await request("eth_estimateGas", [simulated], signal).then((hex) => BigInt(`${hex}`), String);
    if (typeof gas === "string") return gas;
    if (gas > MAX_GAS) return "it needs too much gas";
    const gasLimit = gasLimitFor(gas);
    const { gas: gasPrice } = await txManager.prices(signal);
    const cost = gasLimit * gasPrice;
    if (BigInt(call.tip) < cost) return "the tip does not cover the gas";
    const dueAt = await this.dueAt(scheduledTx, signal);
    if (dueAt === 0n) return "it is not an open scheduled transaction of a Safe";
    await requireGasBalance(this.deps, cost, signal, dutyReserve(gasPrice));
    const outcome = await txManager.submit({ key: `run ${safe} ${txId} ${dueAt}`, to, data, gasLimit }, signal);
    log.info({ safe, txId, hash: outcome.hash, succeeded: outcome.succeeded }, "scheduled transaction sent");
    if (await this.hasCheated(scheduledTx, dueAt, outcome, signal)) {
      await this.deps.barred.add(safe);
      log.warn({ safe, txId, hash: outcome.hash }, "Safe blocked because its transaction cost more than it paid");
    }
    return undefined;
  }

  /**
   * Returns true if an execution lost the keeper money for any reason other than someone else being faster. Simulating
   * first is not enough, because a malicious contract can detect a simulation and behave differently in a block.
   */
  private async hasCheated(
    scheduledTx: IndexedScheduledTx,
    dueAt: bigint,
    outcome: TransactionOutcome,
    signal: AbortSignal,
  ) {
    const balanceAt = (back: bigint) => this.balance(toQuantity(outcome.blockNumber - back), signal);
    // Retry, because the RPC endpoint may not have the block yet.
    for (let count = 0; count < CHECKS; count++) {
      const [before, after] = await Promise.all([balanceAt(1n), balanceAt(0n)]).catch(() => []);
      if (before !== undefined && after !== undefined) {
        if (outcome.succeeded) return after < before;
        return outcome.gasUsed > RACE_GAS || (await this.dueAt(scheduledTx, signal)) === dueAt;
      }
      await this.deps.clock.sleep(1_000, signal);
    }
    return !outcome.succeeded;
  }

  /**
   * Returns the time at which a scheduled transaction is next due. Returns 0 if the transaction is not open or its Safe
   * is not genuine.
   */
  private async dueAt({ safe, txId }: IndexedScheduledTx, signal: AbortSignal): Promise<bigint> {
    const { module, request } = this.deps;
    const chain: SafeReader = {
      code: async (account) => `${await request("eth_getCode", [account, "latest"], signal)}`,
      call: async (to, data) => `${await request("eth_call", [{ to, data }, "latest"], signal)}`,
    };
    if ((await ownersOf(chain, safe, module)) === undefined) return 0n;
    const response = await chain.call(module, SAVINGS_MODULE.encodeFunctionData("scheduledTxOf", [safe, txId]));
    return SAVINGS_MODULE.decodeFunctionResult("scheduledTxOf", response)[0];
  }

  private async balance(block: string, signal: AbortSignal): Promise<bigint> {
    return BigInt(`${await this.deps.request("eth_getBalance", [this.deps.txManager.address, block], signal)}`);
  }
}

/** Completes the keeper's dependencies for the `SavingsModule` at an address. */
export async function savingsDeps(deps: KeeperDeps, module: string): Promise<SavingsDeps> {
  const dueScheduledTxs: SavingsDeps["dueScheduledTxs"] = async (before, signal) => {
    if (before !== undefined) await deps.clock.sleep(PAGE_MS, signal);
    return deps.ask(`/scheduled-txs?limit=100${before === undefined ? "" : `&before=${before}`}`, signal);
  };
  return { ...deps, module, dueScheduledTxs, barred: await openBarredSafes(deps.store) };
}

export const SAVINGS_JOB: KeeperJob = {
  contract: "SavingsModule",
  schema: BARRED_SAFES_SCHEMA,
  open: async (deps, module) => new Keeper(await savingsDeps(deps, module)),
};
