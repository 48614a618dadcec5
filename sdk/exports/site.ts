// A site's sponsor, lobby and tables, for a studio's own page or program.
export type { GameWithRules, HostedGame } from "../../protocol/api/hostedGames";
export type { Wish } from "../../protocol/api/lobby";
export type { ReadyNetwork } from "../../protocol/api/siteNetwork";
export { enter, keyOwner, memoryKeyStore, type Guest, type KeyStore } from "../site/guest";
export { findTable } from "../site/lobby";
export { logIn, type Login, type LoginOptions } from "../site/logIn";
export { ServerError, ask, type Server } from "../site/server";
export { Table, type TableView } from "../site/table";
export { tablesOffered } from "../site/tableTerms";
export { forcingAt, watch } from "../site/watch";
