import { toBeHex } from "ethers";

/** Length of a bill's number in `ConsumptionMining`. */
export const BILL_BYTES = 16;
/** The bill of a shop's standing code, which has no amount. Bill 0 is not counted. */
export const STANDING_BILL = toBeHex(1, BILL_BYTES);
/** Wei of COS, above the supply, that fit a payment's 96 bits with any commission. */
export const MAX_PAYMENT = 2n ** 95n;
