/**
 * The factor by which the quoted price of an L1 queue entry is multiplied when paying for it. The price may rise before
 * the transaction is mined, and any overpayment is refunded.
 */
export const PRICE_MARGIN = 2n;
