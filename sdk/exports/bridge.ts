/**
 * Sends tokens to another chain, follows the transfers, and recovers from failed ones. Start with `BridgeRoute`.
 * `GatewayClient` follows, tops up and retries any cross-chain message.
 *
 * @packageDocumentation
 */
export { BridgeRoute } from "../bridge/bridgeRoute";
export type { BridgeQuote, TransferStatus } from "../bridge/bridgeRoute";
export { findMessage } from "../bridge/findMessage";
export { GatewayClient } from "../bridge/gatewayClient";
export type { BridgeProvider, DeliveryStatus, Lane, MessageProgress, MessageStatus } from "../bridge/gatewayClient";
export { availableFrom } from "../bridge/inboundLimit";
export type { InboundLimit } from "../bridge/inboundLimit";
export { TokenBridge } from "../bridge/tokenBridge";
export type { BridgePrice, BridgeTransfer, NetworkProvider, TransferRequest } from "../bridge/tokenBridge";
export { decodeRevert } from "../chain/preparedCall";
export { sendCall } from "../chain/sendCall";
export type { Permit, PreparedCall } from "../chain/preparedCall";
