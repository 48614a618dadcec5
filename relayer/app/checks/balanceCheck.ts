import { formatEther } from "ethers";
import { nativeSymbolOf } from "../../../protocol/chains";
import { HOUR_MS } from "../../../protocol/durations";
import type { Clock } from "../../../runtime/ports";
import { RESERVE_GAS } from "../../../runtime/txManager/fees/gasLimit";
import type { BalanceRepository, BalanceSample } from "../../store/repositories/balanceRepository";
import type { ChainAccess } from "../chainAccess";
import { onChain, problemIf, type StateCheck } from "./stateCheck";

/** The rate of spending is averaged over this time, which evens out the daily cycle of traffic. */
const WINDOW_MS = 24 * HOUR_MS;
/** The rate is unknown until the balance has been observed for this long. */
const MIN_OBSERVED_MS = HOUR_MS;
const SAMPLE_INTERVAL_MS = 600_000;
/** A balance that lasts less than this is a problem. Three days leave time to react after a weekend. */
const MIN_LEFT_MS = 72 * HOUR_MS;

export interface BalanceDeps {
  readonly balances: Pick<BalanceRepository, "since" | "add">;
  readonly clock: Pick<Clock, "now">;
}

/**
 * Returns the number of milliseconds for which the latest balance lasts at the average rate of spending. It is
 * `Infinity` if nothing was spent, and undefined if the samples cover less than an hour. Only decreases count as
 * spending, so that a deposit does not hide the rate.
 * @param samples The balances, oldest first.
 * @param reserve The balance at which the account stops its usual work.
 */
export function timeLeftMs(samples: readonly BalanceSample[], reserve = 0n): number | undefined {
  const first = samples[0];
  const last = samples.at(-1);
  if (first === undefined || last === undefined || last.at - first.at < MIN_OBSERVED_MS) return undefined;
  let spent = 0n;
  let previous = first.balance;
  for (const { balance } of samples) {
    if (balance < previous) spent += previous - balance;
    previous = balance;
  }
  const spare = last.balance > reserve ? last.balance - reserve : 0n;
  return spent === 0n ? Infinity : Number((spare * BigInt(last.at - first.at)) / spent);
}

function describeTimeLeft(ms: number | undefined): string {
  if (ms === undefined) return "the time left is unknown until its process has run for an hour";
  if (ms === Infinity) return "the time left is unknown, because it has spent nothing recently";
  const time = ms < MIN_LEFT_MS ? `${(ms / HOUR_MS).toFixed(1)} hours` : `${Math.floor(ms / (24 * HOUR_MS))} days`;
  return `it lasts ${time} at the recent rate of spending`;
}

/**
 * Checks that an account that sends transactions can pay for gas, now and for the next three days.
 * @param keepsReserve True for an account that accepts no new work once it is down to its minimum balance.
 */
export function balanceCheck(
  access: ChainAccess,
  account: string,
  { balances, clock }: BalanceDeps,
  keepsReserve = false,
): StateCheck {
  const { chainId, maxGasPrice } = access.config;
  const { subject, labels } = onChain(access.config);
  const min = maxGasPrice * RESERVE_GAS;
  const symbol = nativeSymbolOf(chainId);
  return {
    name: "balance",
    subject,
    labels,
    async read(signal) {
      const now = { balance: await access.balance(account, signal), at: Math.floor(clock.now()) };
      const stored = await balances.since({ chainId, account }, now.at - WINDOW_MS);
      // Samples from the future exist if the system clock was set back.
      const earlier = stored.filter(({ at }) => at <= now.at);
      const leftMs = timeLeftMs([...earlier, now], keepsReserve ? min : 0n);
      const outlook = describeTimeLeft(leftMs);
      const secondsLeft = leftMs === undefined || leftMs === Infinity ? null : Math.floor(leftMs / 1_000);
      const state = `has ${formatEther(now.balance)} ${symbol}, and ${outlook}`;
      const message = `the sender on ${subject} ${state}. Send ${symbol} to ${account} to pay for gas.`;
      const isLow = now.balance < min;
      return {
        summary: `sender ${account} ${state}`,
        figures: { balance: { chain: subject, account, wei: now.balance, symbol, secondsLeft, outlook } },
        problems: [
          ...problemIf(isLow, "SenderBalanceLow", `${message} It needs at least ${formatEther(min)} ${symbol}.`),
          ...problemIf(!isLow && (leftMs ?? Infinity) < MIN_LEFT_MS, "SenderBalanceRunningOut", message),
        ],
        async record(metrics) {
          metrics.balance.set({ ...labels, account }, Number(now.balance));
          metrics.minBalance.set(labels, Number(min));
          if (leftMs === undefined) metrics.balanceLeft.remove({ ...labels, account });
          else metrics.balanceLeft.set({ ...labels, account }, leftMs / 1_000);
          if (now.at - (earlier.at(-1)?.at ?? -Infinity) < SAMPLE_INTERVAL_MS) return;
          await balances.add({ chainId, account }, now, WINDOW_MS);
        },
      };
    },
  };
}
