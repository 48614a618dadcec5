/**
 * State channels. Players lock deposits in the `StateChannels` contract and then exchange signed game states directly.
 * They need the chain again only to close the channel or to resolve a dispute. Start with `ChannelClient.open`.
 *
 * @packageDocumentation
 */
export { CHANNEL_BNB, CHANNEL_PHASE, channelId } from "../../protocol/game/channel";
export type { Channel, ChannelVenue } from "../../protocol/game/channel";
export { ChannelClient } from "../channel/channelClient";
export { ChannelContract } from "../channel/disputes/channelContract";
export type { ChannelEvent } from "../channel/channelEvent";
export type { ChannelOptions } from "../channel/channelOptions";
export type { ChannelStatus } from "../channel/channelStatus";
export { Dispute } from "../channel/disputes/dispute";
export type { DisputeStep, DisputeView } from "../channel/disputes/dispute";
export type { GuardEndpoint, GuardOptions } from "../channel/disputes/guard";
export { Watchtower, WatchtowerFeed } from "../channel/watchtower";
export { IndexedDbStore } from "../store/indexedDbStore";
export { MemoryStore } from "../store/memoryStore";
export type { StateStore } from "../store/stateStore";
export { PeerLink } from "../transport/peerLink";
export type { Transport } from "../transport/transport";
export { WebSocketTransport, keepConnected } from "../transport/webSocketTransport";
