/**
 * Real-time matches for two to four players. A site's referee runs the game's `tick` function 30 times a second, and
 * each player predicts the match with the same bytecode.
 *
 * Use `liveRulesOfCode` to test rules, `LocalMatch` to play without a network, and `findMatch`, `MatchPlayer` and
 * `postVerdict` to play one seat of a match on a site. `readLightCycles` and `lightCyclesBot` play the sample game.
 *
 * @packageDocumentation
 */
export { ABSENT, MAX_TICKS, TICKS_PER_SECOND, TICK_GAS } from "../../protocol/game/live";
export { HEADINGS, KEEP_GOING, lightCyclesBot, readLightCycles, steer } from "../games/lightCycles";
export type { CycleView, Heading, LightCyclesView } from "../games/lightCycles";
export { findMatch, type FoundMatch, type MatchSeeking } from "../live/findMatch";
export { liveRulesOfCode, type LiveRules } from "../live/liveRules";
export { LocalMatch, type LocalMatchOptions } from "../live/localMatch";
export { MatchLink, type LinkStatus } from "../live/matchLink";
export { MatchPlayer, type MatchPlayerOptions } from "../live/matchPlayer";
export { postVerdict } from "../live/postVerdict";
export type { MatchResult } from "../live/room";
export { needsInvitation } from "../site/tableSettings";
