import { ZeroAddress, getAddress } from "ethers";
import { COS_TOKEN } from "../../../../../protocol/abi/cosToken";
import { SAFE } from "../../../../../protocol/abi/safe";
import { SENTINEL, type SafeCall } from "../../../../../protocol/safe";
import { UserFacingError } from "../../../ui/userFacingError";
import { nativeTokenOf, type Site, type Token } from "../../../chain/site";
import type { Action } from "../../../chain/transact";
import {
  amountText,
  amountTextUp,
  durationText,
  exactText,
  ifValid,
  isSameAddress,
  momentText,
  shortHex,
  type Amount,
} from "../../../ui/text";
import { moduleOf, type Holding, type ScheduledTx, type Savings, type Waiting } from "./savings";
import { t } from "../../../ui/language";
import { paymentText } from "../../../ui/reviewTotal";

/**
 * Amount of gas that a keeper's tip pays for. It is twice the keeper's gas limit for one execution, so the tip is still
 * sufficient if the gas price doubles.
 */
const TIP_GAS = 500_000n;

export interface Payment {
  readonly token: Token;
  readonly to: string;
  readonly amount: bigint;
}

export interface Timing {
  /** Earliest execution time in Unix seconds, or 0 for as soon as possible. */
  readonly notBefore: number;
  readonly everySeconds: number;
  readonly runs: number;
}

export const ONCE: Timing = { notBefore: 0, everySeconds: 0, runs: 1 };

export const callOf = ({ token, to, amount }: Payment): SafeCall =>
  token.address === ZeroAddress
    ? { to, value: amount, data: "0x" }
    : { to: token.address, value: 0n, data: COS_TOKEN.encodeFunctionData("transfer", [to, amount]) };

/**
 * Builds the main key's transaction for a payment from savings. A one-time payment without a start date is sent
 * immediately if it fits within today's remaining limit. Any other payment is scheduled.
 */
export async function paying(site: Site, savings: Savings, payment: Payment, timing = ONCE): Promise<Action> {
  const { safe, holdings, now, delaySeconds } = savings;
  const { token, to, amount } = payment;
  const { notBefore, everySeconds, runs } = timing;
  const { amount: held, left } = holdings.find((each) => each.token.address === token.address) as Holding;
  const total = amount * BigInt(runs);
  const names = { amount: amountText(total, token), to: shortHex(to) };
  if (amount > held) {
    throw new UserFacingError(
      "TOO_LITTLE",
      t("The savings account has only {amount}.", { amount: amountText(held, token) }),
    );
  }
  const terms = { pays: { ...token, amount }, to };
  if (notBefore === 0 && runs === 1 && amount <= left) {
    const call = moduleOf(site).call("pay", [safe, token.address, to, amount]);
    return { label: t("Pay {amount} to {to}", names), call, terms: { ...terms, when: t("Immediately") } };
  }
  const call = callOf(payment);
  const wanted = TIP_GAS * BigInt(await site.home.rpc("eth_gasPrice"));
  // Omit the tip if the Safe cannot afford it, because execution would then revert.
  const tip = (holdings[0] as Holding).amount < call.value + wanted ? 0n : wanted;
  const nativeToken = nativeTokenOf(site.home);
  const lacks = total + (token.address === ZeroAddress ? tip * BigInt(runs) : 0n) - held;
  const warnings = [
    lacks > 0n &&
      t("The savings account needs {amount} more to make all these payments.", { amount: amountTextUp(lacks, token) }),
    tip === 0n &&
      t(
        "The savings account cannot cover the tip for automatic execution, so execute this payment yourself within 14 days after it is due.",
      ),
  ].filter(Boolean);
  return {
    label: t("Schedule {amount} to {to}", names),
    call: moduleOf(site).call("schedule", [safe, { ...call, tip }, notBefore, everySeconds, runs]),
    terms: {
      ...terms,
      when: timesOf({ dueAt: Math.max(notBefore, now + delaySeconds), everySeconds, runs }),
      times: runs,
      ...(tip > 0n && {
        surcharge: { ...nativeToken, amount: tip },
        fee: t("{tip} per payment, as a tip for whoever executes it", { tip: exactText(tip, nativeToken) }),
      }),
      ...(warnings.length > 0 && { warning: warnings.join(" ") }),
    },
  };
}

export const timesOf = ({ dueAt, everySeconds = 0, runs }: Omit<ScheduledTx, "txId">): string =>
  runs === 1 || everySeconds === 0
    ? momentText(dueAt)
    : t("{runs} payments, {interval} apart, starting {time}", {
        time: momentText(dueAt),
        runs,
        interval: durationText(everySeconds),
      });

/**
 * Returns the actions that schedule the removal of recovery partners without their signatures.
 *
 * Each removal specifies the same predecessor in the Safe's linked list of owners, so the removals can only execute in
 * this order. Each also sets the threshold to the number of remaining owners. If some partners come before the main key
 * in the list, only those are removed, and the partners after it need a second round.
 */
export function goingAlone(site: Site, { safe, key, owners }: Waiting): readonly Action[] {
  const at = owners.indexOf(key);
  const [previous, partners] = at === 0 ? [key, owners.slice(1)] : [SENTINEL, owners.slice(0, at)];
  return partners.map((partner, count) => {
    const data = SAFE.encodeFunctionData("removeOwner", [previous, partner, owners.length - count - 1]);
    return {
      label: t("Remove partner {partner}", { partner: shortHex(partner) }),
      call: moduleOf(site).call("schedule", [safe, { to: safe, value: 0n, data, tip: 0n }, 0, 0, 1]),
      terms: {
        effect: partner,
        amount: null,
        when: t("In 30 days. You then have 14 days to execute it here, starting with the lowest transaction number."),
      },
    };
  });
}

/**
 * Describes what a scheduled transaction does, based only on its call.
 * @param who Formats an address for display.
 */
export function scheduledTxText(
  site: Site,
  safe: string,
  { call, administers, runs }: ScheduledTx,
  who = getAddress,
): string {
  if (call === undefined && administers !== true) return t("Unknown transaction (the indexer has no details)");
  const [, removed, threshold] = ifValid(() => [...SAFE.decodeFunctionData("removeOwner", call?.data ?? "")]) ?? [];
  if (removed !== undefined && isSameAddress(call?.to, safe)) {
    return threshold === 1n
      ? t("Remove partner {partner}, so that the main key alone can take all funds", { partner: who(removed) })
      : t("Remove partner {partner}, so that any {threshold} owners can take all funds", {
          partner: who(removed),
          threshold: `${threshold}`,
        });
  }
  if (call === undefined || administers === true) return t("Change to the Safe’s settings, which could take all funds");
  const nativeToken = nativeTokenOf(site.home);
  const value = BigInt(call.value);
  const payment = (pays: Amount, to: string): string =>
    t("Pay {amount} to {to}", { amount: paymentText(pays, runs), to: who(to) });
  if (call.data === "0x") return payment({ ...nativeToken, amount: value }, call.to);
  const token = site.listedAt(call.to);
  const [to, amount] = ifValid(() => [...COS_TOKEN.decodeFunctionData("transfer", call.data)]) ?? [];
  if (token !== undefined && to !== undefined && value === 0n) {
    return payment({ ...token, amount: amount as bigint }, to as string);
  }
  return t("Unknown call to {to} with {amount}, which could also take tokens", {
    to: who(call.to),
    amount: paymentText({ ...nativeToken, amount: value }, runs),
  });
}

/**
 * Describes a scheduled transaction's timing and its tip. The tip is shown because a thief could also use it to drain
 * the native token.
 */
export const scheduledTxTerms = (site: Site, scheduledTx: ScheduledTx): string =>
  scheduledTx.call === undefined || scheduledTx.call.tip === "0"
    ? timesOf(scheduledTx)
    : t("{times}. Tip: {tip}", {
        times: timesOf(scheduledTx),
        tip: paymentText({ ...nativeTokenOf(site.home), amount: BigInt(scheduledTx.call.tip) }, scheduledTx.runs),
      });
