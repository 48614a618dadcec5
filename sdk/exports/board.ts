/**
 * Tools for building and hosting a board, which is a game's user interface. A board runs in a sandboxed iframe and has
 * no access to keys. Its host, the surrounding page, sends it the game state and signs the moves that it requests.
 *
 * Boards start with `connect`. Hosts use `frameBoard`, and `LocalTable` to run a game without a network.
 *
 * @packageDocumentation
 */
export type { BoardError, BoardRequest, HostMessage, TableMessage } from "../../protocol/game/tableProtocol";
export { choose, moveUnasked, secretsOf } from "../board/choices";
export { boardClient, connect, type BoardTable } from "../board/connect";
export { frameBoard } from "../board/frame";
export { LocalTable } from "../board/localTable";
