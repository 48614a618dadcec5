/**
 * Signs, fills and cancels orders for game assets on the layer 1 marketplace. Start with `MarketClient`.
 *
 * @packageDocumentation
 */
export { SIDE, readOrderFile, writeOrderFile } from "../../protocol/game/marketOrder";
export type { MarketOrder, MarketVenue, SignedOrder } from "../../protocol/game/marketOrder";
export { decodeRevert } from "../chain/preparedCall";
export { sendCall } from "../chain/sendCall";
export type { PreparedCall } from "../chain/preparedCall";
export { MarketClient } from "../market/marketClient";
export type { AgreedTerms, OrderStatus, OrderTerms, SaleProceeds } from "../market/marketClient";
