import { CONSUMPTION_MINING } from "../../../../protocol/abi/consumptionMining";
import type { IndexerApp } from "../../app";
import { PAYMENT_HANDLERS } from "./paymentHandlers";
import { PAYMENT_ROUTES } from "./paymentRoutes";

export const MINING_APP: IndexerApp = {
  name: "mining",
  contracts: { ConsumptionMining: { abi: CONSUMPTION_MINING, handlers: PAYMENT_HANDLERS } },
  routes: PAYMENT_ROUTES,
};
