import type { GasMarket } from "../../../../runtime/ports";
import type { DataRoute } from "../../../config/config";
import type { FundsSource } from "../sequencerPorts";

/** The account that posts batches. */
export interface PostingAccount {
  /** The balance in wei that is kept for seats, exits, the L1 queue and fraud proofs. */
  readonly reserve: bigint;
  balance(signal: AbortSignal): Promise<bigint>;
}

/** Returns the source of the posting account's funds. The route `cheapest` is priced as calldata, its upper bound. */
export function chainFunds(account: PostingAccount, market: GasMarket, route: DataRoute): FundsSource {
  return {
    async read(signal) {
      const [balance, prices] = await Promise.all([account.balance(signal), market.prices(signal)]);
      const blobGasPrice = route === "blobs" ? prices.blobGas : undefined;
      return { balance, reserve: account.reserve, gasPrice: prices.gas, blobGasPrice };
    },
  };
}
