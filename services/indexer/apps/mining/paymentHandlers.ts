import { parseEther } from "ethers";
import type { ConsumptionMiningAbi } from "../../../../protocol/abi/consumptionMining";
import { minPaymentSchema } from "../../../../protocol/apps/mining/paymentsApi";
import type { Handlers } from "../../handlers/handler";

/** Subject of the payments to an account of at least so many whole COS. */
export const paymentsTo = (payee: string, minAmount: string): string => `paid:${minAmount}:${payee}`;

/** Handlers of `ConsumptionMining`. A payee has a list for each size, so that a stranger's dust hides no real payment. */
export const PAYMENT_HANDLERS: Handlers<ConsumptionMiningAbi> = {
  PaymentMade({ subjects, text }) {
    const reached = minPaymentSchema.options.filter((minAmount) => BigInt(text("amount")) >= parseEther(minAmount));
    subjects.push(...reached.map((minAmount) => paymentsTo(text("payee"), minAmount)));
  },
};
