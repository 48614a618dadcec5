import type { ConsumptionMiningAbi } from "../../../../protocol/abi/consumptionMining";
import { minPaymentSchema } from "../../../../protocol/apps/mining/paymentsApi";
import type { Handlers } from "../../handlers/handler";
import { parseAmount } from "../../../../protocol/input/amount";

/** Returns the event subject that lists an account's incoming payments of at least `minAmount` whole COS. */
export const paymentsTo = (payee: string, minAmount: string): string => `paid:${minAmount}:${payee}`;

/**
 * Event handlers for `ConsumptionMining`. A payee has a separate list for each minimum amount, so that an attacker's
 * dust payments cannot bury real ones.
 */
export const PAYMENT_HANDLERS: Handlers<ConsumptionMiningAbi> = {
  PaymentMade({ subjects, text }) {
    const reached = minPaymentSchema.options.filter(
      (minAmount) => BigInt(text("amount")) >= parseAmount(minAmount, { decimals: 18 }),
    );
    subjects.push(...reached.map((minAmount) => paymentsTo(text("payee"), minAmount)));
  },
};
