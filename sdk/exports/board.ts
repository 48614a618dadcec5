// For a board in a site's sandbox, and for a program that hosts one.
export type { BoardError, BoardRequest, HostMessage, TableMessage } from "../../protocol/game/tableProtocol";
export { choose, moveUnasked, secretsOf } from "../board/choices";
export { boardClient, connect, type BoardTable } from "../board/connect";
export { frameBoard } from "../board/frame";
export { LocalTable } from "../board/localTable";
