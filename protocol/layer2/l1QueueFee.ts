/** Multiple of an entry's price that is sent: the price may rise meanwhile, and an overpayment returns. */
export const PRICE_MARGIN = 2n;
