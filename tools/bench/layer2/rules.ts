import { createHash } from "node:crypto";
import { getBytes } from "ethers";
import { artifacts } from "hardhat";
import { MAX_CALL_GAS } from "../../../protocol/game/gameCall";
import { opcodeName } from "../../../protocol/game/opcodes";
import { isAdmitted } from "../../../protocol/game/purity";
import type { RulesEvm } from "../../../sdk/rules/engine/rulesEvm";
import { EvmRules, createRulesEvm } from "../../../sdk/rules/evmRules";
import { assemble } from "../../../test/support/assemble";

const MAX_CODE_BYTES = 24_576;
const GAS_PER_HASHED_WORD = 6;
/** The number of calls of each loop that find the slowest loops. */
const FIRST_CALLS = 5;
/** The number of loops that are then measured again, and the number of calls of each. */
const SLOWEST_LOOPS = 6;
const CALLS = 200;
/** The number of measured first calls, each of which takes about a millisecond. */
const COLD_CALLS = 10_000;
/** How often a short loop repeats its body before it jumps back. */
const SHORT_LOOP = 100;
const MOVES = 50_000;

const MAX = `0x${"ff".repeat(32)}`;
const ODD = `0x${"ff".repeat(31)}01`;
const HALF = `0x80${"00".repeat(14)}01`;
const LONG = `0x${"ff".repeat(19)}f1`;

/** An EVM loop in assembly: the words that are pushed onto the stack first, and the instructions that are repeated. */
type Loop = readonly [words: string, body: string];

const ADMITTED = Array.from({ length: 256 }, (_, opcode) => opcode)
  .filter(isAdmitted)
  .map((opcode) => opcodeName(opcode) as string);
/** Instructions that end a call. They need no loop, because a call executes at most one of them. */
const ENDINGS = ["STOP", "RETURN", "REVERT", "INVALID"];

const each = (names: RegExp, loop: (name: string) => Loop): Record<string, Loop> =>
  Object.fromEntries(ADMITTED.filter((name) => names.test(name)).map((name) => [name, loop(name)]));

/**
 * A loop for every instruction that game rules may use, with operands that make the instruction slow relative to its
 * gas cost.
 */
const LOOPS: Readonly<Record<string, Loop>> = {
  ...each(/^PUSH[1-9]/, (name) => ["", `0x${"ff".repeat(Number(name.slice(4)))} POP`]),
  ...each(/^(PUSH0|DUP\d+|CALLVALUE|CALLDATASIZE|CODESIZE)$/, (name) => [`${MAX} `.repeat(16), `${name} POP`]),
  ...each(/^(JUMPDEST|SWAP\d+|ISZERO|NOT)$/, (name) => [`${MAX} `.repeat(17), name]),
  ...each(/^(ADD|SUB|S?LT|S?GT|EQ|AND|X?OR)$/, (name) => [`${ODD} ${MAX}`, `DUP2 ${name}`]),
  ...each(/^(SIGNEXTEND|BYTE|SHL|SHR|SAR)$/, (name) => [`0x05 ${ODD}`, `DUP2 ${name}`]),
  ...each(/^(SDIV|S?MOD)$/, (name) => [`${HALF} 0x80${"ff".repeat(30)}01`, `DUP2 DUP2 ${name} POP`]),
  ...each(/^(MLOAD|CALLDATALOAD)$/, (name) => ["PUSH0", name]),
  ...each(/^MSTORE/, (name) => [MAX, `DUP1 PUSH0 ${name}`]),
  ...each(/^(CODE|CALLDATA)COPY$/, (name) => ["", `0x6000 PUSH0 PUSH0 ${name}`]),
  POP: ["", "PUSH0 POP"],
  JUMPI: ["", "PUSH0 PUSH0 JUMPI"],
  MUL: [ODD, "DUP1 MUL"],
  "DIV by 128 bits": [`${HALF} ${ODD}`, "DUP2 DUP2 DIV POP"],
  "DIV by 160 bits": [`${LONG} ${ODD}`, "DUP2 DUP2 DIV POP"],
  ADDMOD: [`${HALF} ${ODD} ${MAX}`, "DUP3 DUP3 DUP3 ADDMOD POP"],
  "MULMOD by 128 bits": [`${HALF} ${MAX} ${MAX}`, "DUP3 DUP3 DUP3 MULMOD POP"],
  "MULMOD by 160 bits": [`${LONG} ${MAX} ${MAX}`, "DUP3 DUP3 DUP3 MULMOD POP"],
  "MULMOD by 256 bits": [`${ODD} ${MAX} ${MAX}`, "DUP3 DUP3 DUP3 MULMOD POP"],
  "EXP by a byte": [`0xff ${ODD}`, "DUP2 DUP2 EXP POP"],
  "EXP by a word": [`${MAX} ${ODD}`, "DUP2 DUP2 EXP POP"],
  "KECCAK256 of nothing": ["", "PUSH0 PUSH0 KECCAK256 POP"],
  "KECCAK256 of 136 bytes": ["", "0x88 PUSH0 KECCAK256 POP"],
  "KECCAK256 of 13 kB": ["", "0x34ff PUSH0 KECCAK256 POP"],
  MCOPY: ["", "0x6000 PUSH0 0x01 MCOPY"],
  JUMP: ["", "JUMPDEST PUSH0 JUMP"],
};

/**
 * Assembles a loop that repeats `body`, and then jumps back to its start until the gas runs out.
 * @param maxTimes Limits the repetitions, which otherwise fill the maximum code size.
 */
function loopOf(words: string, body: string, maxTimes = Infinity): Uint8Array {
  const start = assemble(`${words} JUMPDEST`);
  const repeated = assemble(body);
  const end = assemble(`0x${(start.length - 1).toString(16).padStart(4, "0")} JUMP`);
  const times = Math.min(maxTimes, Math.floor((MAX_CODE_BYTES - start.length - end.length) / repeated.length));
  return Uint8Array.from([...start, ...Array.from({ length: times }, () => [...repeated]).flat(), ...end]);
}

function timeMs(work: () => void): number {
  const began = performance.now();
  work();
  return performance.now() - began;
}

/**
 * Returns the mean time of each workload. The workloads are interleaved, so that a brief spike in load does not affect
 * all runs of one workload.
 */
function meanMs(works: readonly (() => void)[], calls: number): readonly number[] {
  // The first round is a warm-up.
  const [, ...rounds] = Array.from({ length: 1 + calls }, () => works.map(timeMs));
  return works.map((_, i) => rounds.reduce((sum, times) => sum + (times[i] as number), 0) / calls);
}

/**
 * Finds the instruction that executes the least gas per second, which bounds how long a call to malicious rules can
 * take. For comparison, it also reports the rate that KECCAK256 would reach with OpenSSL's native SHA3-256. That hash
 * uses the same permutation, so it shows the best that this machine can do.
 */
function worstLoop(evm: RulesEvm) {
  const names = Object.keys(LOOPS);
  const measured = new Set([...ENDINGS, ...names.map((name) => name.split(" ")[0])]);
  const missing = ADMITTED.filter((name) => !measured.has(name));
  if (missing.length > 0) {
    throw new Error(`these allowed opcodes have no benchmark loop: ${missing.join(", ")}. Add them to LOOPS`);
  }
  const hashed = new Uint8Array(32 * Math.floor(MAX_CALL_GAS / GAS_PER_HASHED_WORD));
  // A block's gas is charged in advance, so a call to a long loop fails before it has executed what it paid for.
  const loops = Object.entries(LOOPS).map(([name, [words, body]]) => {
    const code = loopOf(words, body, SHORT_LOOP);
    return { name, run: () => evm.run(code, new Uint8Array(0), MAX_CALL_GAS) };
  });
  const firstTimes = meanMs(
    loops.map(({ run }) => run),
    FIRST_CALLS,
  );
  const slowest = loops
    .map((loop, i) => ({ ...loop, ms: firstTimes[i] as number }))
    .sort((a, b) => b.ms - a.ms)
    .slice(0, SLOWEST_LOOPS);
  const hashNatively = () => createHash("sha3-256").update(hashed).digest();
  const times = meanMs([hashNatively, ...slowest.map(({ run }) => run)], CALLS);
  const [nativeHashGasPerSecond, ...rates] = times.map((ms) => Math.round((MAX_CALL_GAS / ms) * 1_000));
  const worst = Math.min(...rates);
  return { rulesWorst: slowest[rates.indexOf(worst)]?.name, rulesWorstGasPerSecond: worst, nativeHashGasPerSecond };
}

/**
 * Measures the first call to rules of the maximum code size. A poster with many games can make every call a first one.
 * Loading the code takes time even without gas. After that, each block is analyzed when it is first executed, so the
 * slowest code per gas has blocks of a single JUMPDEST.
 */
function firstCall(evm: RulesEvm): { readonly rulesLoadMs: number; readonly gasPerSecond: number } {
  const code = loopOf("", "JUMPDEST");
  const calls = [0, MAX_CODE_BYTES].map((gas) => () => evm.run(code.slice(), new Uint8Array(0), gas));
  const [loadMs, callMs] = meanMs(calls, COLD_CALLS) as [number, number];
  const gasPerSecond = Math.round((MAX_CODE_BYTES / (callMs - loadMs)) * 1_000);
  return { rulesLoadMs: Number(loadMs.toPrecision(2)), gasPerSecond };
}

/** Measures the time of a legal TicTacToe move, including its encoding. */
async function moveMs(evm: RulesEvm): Promise<number> {
  const rules = new EvmRules(evm, getBytes((await artifacts.readArtifact("TicTacToe")).deployedBytecode));
  const state = (await rules.start(new Uint8Array(0), 2n)) as Uint8Array;
  const began = performance.now();
  for (let move = 0; move < MOVES; move++) await rules.play(state, 0n, Uint8Array.of(4));
  return Number(((performance.now() - began) / MOVES).toPrecision(2));
}

/**
 * Measures the execution of game rules: the worst-case gas per second, the time to load their code, and the time of a
 * small move.
 */
export async function rulesRates(): Promise<Record<string, unknown>> {
  const evm = await createRulesEvm();
  const worst = worstLoop(evm);
  const { rulesLoadMs, gasPerSecond } = firstCall(evm);
  const isFirstWorst = gasPerSecond < worst.rulesWorstGasPerSecond;
  const first = isFirstWorst && { rulesWorst: "JUMPDEST in a first call", rulesWorstGasPerSecond: gasPerSecond };
  return { ...worst, ...first, rulesLoadMs, rulesMoveMs: await moveMs(evm) };
}
