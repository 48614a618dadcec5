/**
 * Game sessions on layer 1, where every move is a transaction to the `GameEngine` contract. See `SessionClient`.
 *
 * @packageDocumentation
 */
export { SessionClient } from "../session/sessionClient";
export type { SessionPhase, SessionPrice, SessionSettings, SessionView } from "../session/sessionClient";
