import { toBeHex } from "ethers";

/** The size of a bill (invoice) ID in `ConsumptionMining`, in bytes. */
export const BILL_BYTES = 16;
/**
 * The bill ID used by a shop's reusable payment code, which has no fixed amount. It is 1 because the contract does not
 * track payments for bill 0.
 */
export const STANDING_BILL = toBeHex(1, BILL_BYTES);
/**
 * The maximum payment, in wei of COS. It exceeds the total supply, and still fits in a payment's 96 bits after any
 * commission is added.
 */
export const MAX_PAYMENT = 2n ** 95n;
