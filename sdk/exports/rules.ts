/**
 * Runs a game's rules contract off chain in an embedded EVM, with the same results as on chain. Use `RuleBook` for
 * deployed rules, `rulesOfCode` for compiler output, `testRules` in tests, and `inspectCode` to check bytecode for
 * forbidden opcodes.
 *
 * @packageDocumentation
 */
export { MAX_MOVE_BYTES, MAX_STATE_BYTES } from "../../protocol/game/gameCall";
export { inspectCode, isAdmitted } from "../../protocol/game/purity";
export type { Purity } from "../../protocol/game/purity";
export { decodeSolidity } from "../rules/decodeSolidity";
export { RuleBook, rulesOfCode } from "../rules/ruleBook";
export type { CodeSource } from "../rules/ruleBook";
export { ANYONE } from "../rules/rules";
export type { Rules } from "../rules/rules";
export { RulesFailure, testRules } from "../rules/testRules";
export type { CompiledRules, TestRules } from "../rules/testRules";
