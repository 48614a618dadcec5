import { parseEther } from "ethers";
import type { ConsumptionMiningAbi } from "../../../protocol/abi/consumptionMining";
import { leastPaymentSchema } from "../../../protocol/api/paymentsApi";
import type { Handlers } from "./handler";

/** Subject of the payments to an account of at least so many whole COS. */
export const paymentsTo = (payee: string, least: string): string => `paid:${least}:${payee}`;

/** Handlers of `ConsumptionMining`. A payee has a list for each size, so that a stranger's dust hides no real payment. */
export const PAYMENT_HANDLERS: Handlers<ConsumptionMiningAbi> = {
  PaymentMade({ subjects, text }) {
    const reached = leastPaymentSchema.options.filter((least) => BigInt(text("amount")) >= parseEther(least));
    subjects.push(...reached.map((least) => paymentsTo(text("payee"), least)));
  },
};
