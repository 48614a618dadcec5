/**
 * The parts of the SDK that require Node.js: native signatures, channel storage on disk, and WebSocket connections
 * between channel peers. Do not import this module in a browser.
 *
 * @packageDocumentation
 */
export { nodeSignatures } from "../keys/nativeSignatures";
export { FileStore } from "../store/fileStore";
export { connectPeer, servePeers } from "../transport/webSocketServer";
export type { PeerServer } from "../transport/webSocketServer";
