import { getBytes } from "ethers";
import { artifacts } from "hardhat";
import { MAX_CALL_GAS } from "../../protocol/gameAnswer";
import type { RulesEvm } from "../../sdk/rules/engine/rulesEvm";
import { EvmRules, createRulesEvm } from "../../sdk/rules/evmRules";
import { assemble } from "../../test/support/rulesEvm/assemble";

const MAX_CODE_BYTES = 24_576;
const CALLS = 15;
/** Moves of a window; the best window counts. */
const MOVES = 1_000;
const WINDOWS = 50;

const MAX = `0x${"ff".repeat(32)}`;
const ODD = `0x${"ff".repeat(31)}01`;
const HALF = `0x80${"00".repeat(14)}01`;
const LONG = `0x${"ff".repeat(19)}f1`;

/** Loops that are slow for their gas: the words that they begin with, and the instructions that are repeated. */
const LOOPS: Readonly<Record<string, readonly [words: string, body: string]>> = {
  JUMPDEST: ["", "JUMPDEST"],
  PUSH32: ["", `${MAX} POP`],
  SWAP16: [`${MAX} `.repeat(17), "SWAP16"],
  MUL: [ODD, "DUP1 MUL"],
  "DIV by 128 bits": [`${HALF} ${ODD}`, "DUP2 DUP2 DIV POP"],
  "DIV by 160 bits": [`${LONG} ${ODD}`, "DUP2 DUP2 DIV POP"],
  SDIV: [`${HALF} 0x80${"ff".repeat(30)}01`, "DUP2 DUP2 SDIV POP"],
  ADDMOD: [`${HALF} ${ODD} ${MAX}`, "DUP3 DUP3 DUP3 ADDMOD POP"],
  "MULMOD by 128 bits": [`${HALF} ${MAX} ${MAX}`, "DUP3 DUP3 DUP3 MULMOD POP"],
  "MULMOD by 160 bits": [`${LONG} ${MAX} ${MAX}`, "DUP3 DUP3 DUP3 MULMOD POP"],
  "MULMOD by 256 bits": [`${ODD} ${MAX} ${MAX}`, "DUP3 DUP3 DUP3 MULMOD POP"],
  "EXP by a byte": [`0xff ${ODD}`, "DUP2 DUP2 EXP POP"],
  "EXP by a word": [`${MAX} ${ODD}`, "DUP2 DUP2 EXP POP"],
  "KECCAK256 of nothing": ["", "PUSH0 PUSH0 KECCAK256 POP"],
  "KECCAK256 of 136 bytes": ["", "0x88 PUSH0 KECCAK256 POP"],
  "KECCAK256 of 13 kB": ["", "0x34ff PUSH0 KECCAK256 POP"],
  MSTORE: [MAX, "DUP1 PUSH0 MSTORE"],
  CODECOPY: ["", "0x6000 PUSH0 PUSH0 CODECOPY"],
  MCOPY: ["", "0x6000 PUSH0 0x01 MCOPY"],
  JUMP: ["", "JUMPDEST PUSH0 JUMP"],
};

/** Repeats instructions until the code has the greatest length, and then from the beginning until the gas is used. */
function loopOf(words: string, body: string): Uint8Array {
  const start = assemble(`${words} JUMPDEST`);
  const repeated = assemble(body);
  const end = assemble(`0x${(start.length - 1).toString(16).padStart(4, "0")} JUMP`);
  const times = Math.floor((MAX_CODE_BYTES - start.length - end.length) / repeated.length);
  return Uint8Array.from([...start, ...Array.from({ length: times }, () => [...repeated]).flat(), ...end]);
}

/** Returns the time of the fastest call: other load on the machine can only slow it down. */
function fastestMs(work: () => void): number {
  const times = Array.from({ length: CALLS }, () => {
    const began = performance.now();
    work();
    return performance.now() - began;
  });
  return Math.min(...times);
}

/** Finds the instruction with the lowest rate of gas: it bounds how long a call of a hostile game can take. */
function worstLoop(evm: RulesEvm): { readonly rulesWorst: string; readonly rulesWorstGasPerSecond: number } {
  const gas = MAX_CALL_GAS;
  const rates = Object.entries(LOOPS).map(([name, [words, body]]) => {
    const code = loopOf(words, body);
    const ms = fastestMs(() => evm.run(code, new Uint8Array(0), gas));
    return { rulesWorst: name, rulesWorstGasPerSecond: Math.round((gas / ms) * 1_000) };
  });
  return rates.reduce((worst, rate) => (rate.rulesWorstGasPerSecond < worst.rulesWorstGasPerSecond ? rate : worst));
}

/** Measures a legal move of TicTacToe, with its encoding. */
async function moveMs(evm: RulesEvm): Promise<number> {
  const rules = new EvmRules(evm, getBytes((await artifacts.readArtifact("TicTacToe")).deployedBytecode));
  const state = (await rules.start(new Uint8Array(0), 2n)) as Uint8Array;
  const times: number[] = [];
  for (let window = 0; window < WINDOWS; window++) {
    const began = performance.now();
    for (let move = 0; move < MOVES; move++) await rules.play(state, 0n, Uint8Array.of(4));
    times.push((performance.now() - began) / MOVES);
  }
  return Number(Math.min(...times).toPrecision(2));
}

/** Measures the rules of games: how much gas a second they use at worst, and the time of a small move. */
export async function rulesRates(): Promise<Record<string, unknown>> {
  const evm = await createRulesEvm();
  return { ...worstLoop(evm), rulesMoveMs: await moveMs(evm) };
}
