/**
 * Sign-in, matchmaking and gameplay through a site, for a game studio's own page or bot. A site is the set of services
 * that one operator hosts for players, including a layer 2 sequencer, a matchmaking lobby and a gas sponsor.
 *
 * Sign in with `logIn` or `enter`, find a match with `findTable`, and play it with `Table` and `watch`.
 *
 * @packageDocumentation
 */
export { botLevelOf, botsOf } from "../../protocol/api/bots";
export type { GameWithRules, HostedGame } from "../../protocol/api/hostedGames";
export type { MatchmakingTicket } from "../../protocol/api/lobby";
export type { ReadyNetwork } from "../../protocol/api/siteNetwork";
export { enter, keyOwner, memoryKeyStore, type PlayerAccount, type KeyStore } from "../site/playerAccount";
export { findTable, playBots } from "../site/lobby";
export { logIn, type Login, type LoginOptions } from "../site/logIn";
export type { FoundTable } from "../site/seatToken";
export { ServerError, ask, type Server } from "../site/server";
export { Table } from "../site/table/table";
export type { TableView } from "../site/table/tableView";
export { tablesOffered } from "../site/tableSettings";
export { forcingAt, watch } from "../site/watch";
