// A game's rules off chain: its bytecode, run as the contracts run it.
export { MAX_MOVE_BYTES, MAX_STATE_BYTES } from "../../protocol/game/gameAnswer";
export { inspectCode, isAdmitted } from "../../protocol/game/purity";
export type { Purity } from "../../protocol/game/purity";
export { RuleBook, rulesOfCode } from "../rules/ruleBook";
export type { CodeSource } from "../rules/ruleBook";
export { ANYONE } from "../rules/rules";
export type { Rules } from "../rules/rules";
