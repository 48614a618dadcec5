import { hexlify, keccak256 } from "ethers";
import { opcodeName } from "../../../protocol/game/opcodes";
import { inspectCode } from "../../../protocol/game/purity";
import type { CallResult, RulesEvm } from "./rulesEvm";

/**
 * An EVM for game rules, written in plain JavaScript. It is about ten times slower than `WasmEvm`, and is used in
 * browsers that forbid WebAssembly and as a second implementation to compare against in tests. It checks gas and stack
 * bounds for every instruction.
 */
export class BigIntEvm implements RulesEvm {
  private readonly analyses = new WeakMap<Uint8Array, Analysis>();

  run(code: Uint8Array, data: Uint8Array, gas: number): CallResult {
    let analysis = this.analyses.get(code);
    if (analysis === undefined) {
      analysis = analyse(code);
      this.analyses.set(code, analysis);
    }
    const call = new Call(code, data, gas, analysis);
    try {
      return { ...call.execute(), gasUsed: gas - call.gas };
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      return { kind: "failed", output: NOTHING, gasUsed: gas };
    }
  }
}

/** Thrown when an instruction causes an exceptional halt, which fails the whole call. */
class Failure extends Error {}

interface Analysis {
  /** The code offsets of all `JUMPDEST` instructions. */
  readonly targets: ReadonlySet<number>;
  /** The immediate value of each `PUSH` instruction, keyed by the instruction's code offset. */
  readonly pushed: ReadonlyMap<number, bigint>;
}

const NOTHING = new Uint8Array(0);
const WORD = 32;
const MAX_CODE_BYTES = 24_576;
const MAX_HEIGHT = 1_024;
const FIRST_MEMORY_BYTES = 1_024;
/** An upper bound on memory offsets. No call has enough gas to expand memory this far. */
const TOO_MUCH_MEMORY = 2n ** 32n;
const PUSH0 = 0x5f;
const PUSH32 = 0x7f;
const JUMPDEST = 0x5b;

function analyse(code: Uint8Array): Analysis {
  if (code.length > MAX_CODE_BYTES) throw new RangeError(`a contract cannot have ${code.length} bytes`);
  if (inspectCode(code).kind === "impure") throw new Error("the code is not pure");
  const targets = new Set<number>();
  const pushed = new Map<number, bigint>();
  for (let at = 0; at < code.length; at++) {
    const opcode = code[at] as number;
    if (opcode === JUMPDEST) targets.add(at);
    if (opcode <= PUSH0 || opcode > PUSH32) continue;
    const length = opcode - PUSH0;
    pushed.set(at, toWord(padded(code, BigInt(at + 1), length)));
    at += length;
  }
  return { targets, pushed };
}

const toWord = (bytes: Uint8Array): bigint => BigInt(hexlify(bytes));
const signed = (word: bigint): bigint => BigInt.asIntN(256, word);
const flag = (is: boolean): bigint => (is ? 1n : 0n);
const wordsOf = (bytes: number): number => Math.ceil(bytes / WORD);
const memoryGas = (words: number): number => 3 * words + Math.floor((words * words) / 512);

/** Returns `length` bytes starting at `offset`, padded with zeros past the end of `bytes`. */
function padded(bytes: Uint8Array, offset: bigint, length: number): Uint8Array {
  const part = new Uint8Array(length);
  if (offset < BigInt(bytes.length)) part.set(bytes.subarray(Number(offset), Number(offset) + length));
  return part;
}

function power(base: bigint, exponent: bigint): bigint {
  let result = 1n;
  let square = base;
  for (let rest = exponent; rest > 0n; rest >>= 1n) {
    if (rest % 2n === 1n) result = BigInt.asUintN(256, result * square);
    square = BigInt.asUintN(256, square * square);
  }
  return result;
}

class Call {
  private readonly stack: bigint[] = [];
  private memory = new Uint8Array(FIRST_MEMORY_BYTES);
  private memoryWords = 0;
  private at = 0;
  private end: Pick<CallResult, "kind" | "output"> | undefined;

  constructor(
    readonly code: Uint8Array,
    readonly data: Uint8Array,
    public gas: number,
    private readonly analysis: Analysis,
  ) {}

  execute(): Pick<CallResult, "kind" | "output"> {
    while (this.end === undefined) {
      const { gas, execute } = INSTRUCTIONS[this.code[this.at] ?? 0] as Instruction;
      this.pay(gas);
      execute(this);
      this.at += 1;
    }
    return this.end;
  }

  pay(gas: number): void {
    this.gas -= gas;
    if (this.gas < 0) throw new Failure();
  }

  pop(): bigint {
    const word = this.stack.pop();
    if (word === undefined) throw new Failure();
    return word;
  }

  /** Pushes a value onto the stack, truncated to its lowest 256 bits. */
  push(word: bigint): void {
    if (this.stack.length === MAX_HEIGHT) throw new Failure();
    this.stack.push(BigInt.asUintN(256, word));
  }

  /** Executes a `PUSH` instruction by pushing its immediate value and skipping over those `length` bytes. */
  pushData(length: number): void {
    this.push(this.analysis.pushed.get(this.at) as bigint);
    this.at += length;
  }

  /** Pushes a copy of the word at `depth`, which is 1 for the top. */
  duplicate(depth: number): void {
    const word = this.stack.at(-depth);
    if (word === undefined) throw new Failure();
    this.push(word);
  }

  /** Swaps the top of the stack with the word `depth` positions below it. */
  swap(depth: number): void {
    const { stack } = this;
    const top = stack.length - 1;
    if (top < depth) throw new Failure();
    const topWord = stack[top] as bigint;
    stack[top] = stack[top - depth] as bigint;
    stack[top - depth] = topWord;
  }

  jump(target: bigint): void {
    if (!this.analysis.targets.has(Number(target))) throw new Failure();
    // Subtract 1 because the main loop increments the counter, and the JUMPDEST itself must be executed next.
    this.at = Number(target) - 1;
  }

  /** Charges the memory expansion gas for a range of memory, and returns a view of that range. */
  memoryPart(offset: bigint, size: bigint): Uint8Array {
    if (size === 0n) return NOTHING;
    if (offset + size > TOO_MUCH_MEMORY) throw new Failure();
    const from = Number(offset);
    const to = Number(offset + size);
    const words = Math.max(this.memoryWords, wordsOf(to));
    this.pay(memoryGas(words) - memoryGas(this.memoryWords));
    this.memoryWords = words;
    if (to > this.memory.length) {
      const larger = new Uint8Array(2 * words * WORD);
      larger.set(this.memory);
      this.memory = larger;
    }
    return this.memory.subarray(from, to);
  }

  /** Copies bytes of `source` to memory; the three operands are on the stack. */
  copy(source: Uint8Array): void {
    const to = this.pop();
    const from = this.pop();
    const size = this.pop();
    const part = this.memoryPart(to, size);
    this.pay(3 * wordsOf(part.length));
    part.set(padded(source, from, part.length));
  }

  copyWithinMemory(): void {
    const to = this.pop();
    const from = this.pop();
    const size = this.pop();
    // Expand memory for both ranges first, because an expansion can reallocate it and invalidate earlier views.
    this.memoryPart(to > from ? to : from, size);
    this.pay(3 * wordsOf(Number(size)));
    this.memoryPart(to, size).set(this.memoryPart(from, size).slice());
  }

  finish(kind: "returned" | "reverted", output: Uint8Array): void {
    this.end = { kind, output: output.slice() };
  }
}

interface Instruction {
  /** The instruction's static gas cost. */
  readonly gas: number;
  execute(call: Call): void;
}

/**
 * The instructions that only compute a word from their operands, with their gas costs. The function's parameters are
 * popped from the stack, starting with the top.
 */
const FUNCTIONS: Readonly<Record<string, readonly [gas: number, compute: (...words: bigint[]) => bigint]>> = {
  ADD: [3, (a, b) => a + b],
  MUL: [5, (a, b) => a * b],
  SUB: [3, (a, b) => a - b],
  DIV: [5, (a, b) => (b === 0n ? 0n : a / b)],
  SDIV: [5, (a, b) => (b === 0n ? 0n : signed(a) / signed(b))],
  MOD: [5, (a, b) => (b === 0n ? 0n : a % b)],
  SMOD: [5, (a, b) => (b === 0n ? 0n : signed(a) % signed(b))],
  ADDMOD: [8, (a, b, modulus) => (modulus === 0n ? 0n : (a + b) % modulus)],
  MULMOD: [8, (a, b, modulus) => (modulus === 0n ? 0n : (a * b) % modulus)],
  SIGNEXTEND: [5, (last, a) => (last > 30n ? a : BigInt.asIntN(8 * Number(last) + 8, a))],
  LT: [3, (a, b) => flag(a < b)],
  GT: [3, (a, b) => flag(a > b)],
  SLT: [3, (a, b) => flag(signed(a) < signed(b))],
  SGT: [3, (a, b) => flag(signed(a) > signed(b))],
  EQ: [3, (a, b) => flag(a === b)],
  ISZERO: [3, (a) => flag(a === 0n)],
  AND: [3, (a, b) => a & b],
  OR: [3, (a, b) => a | b],
  XOR: [3, (a, b) => a ^ b],
  NOT: [3, (a) => ~a],
  BYTE: [3, (index, a) => (index > 31n ? 0n : (a >> (8n * (31n - index))) & 0xffn)],
  SHL: [3, (by, a) => (by > 255n ? 0n : a << by)],
  SHR: [3, (by, a) => (by > 255n ? 0n : a >> by)],
  SAR: [3, (by, a) => signed(a) >> (by > 255n ? 255n : by)],
  CALLVALUE: [2, () => 0n],
  PUSH0: [2, () => 0n],
};

/**
 * The remaining instructions, which need access to the call's memory, data, gas or control flow, with their static gas
 * costs.
 */
const ACTIONS: Readonly<Record<string, readonly [gas: number, execute: (call: Call) => void]>> = {
  STOP: [0, (call) => call.finish("returned", NOTHING)],
  EXP: [
    10,
    (call) => {
      const base = call.pop();
      const exponent = call.pop();
      call.pay(exponent === 0n ? 0 : 50 * Math.ceil(exponent.toString(16).length / 2));
      call.push(power(base, exponent));
    },
  ],
  KECCAK256: [
    30,
    (call) => {
      const part = call.memoryPart(call.pop(), call.pop());
      call.pay(6 * wordsOf(part.length));
      call.push(BigInt(keccak256(part)));
    },
  ],
  CALLDATALOAD: [3, (call) => call.push(toWord(padded(call.data, call.pop(), WORD)))],
  CALLDATASIZE: [2, (call) => call.push(BigInt(call.data.length))],
  CALLDATACOPY: [3, (call) => call.copy(call.data)],
  CODESIZE: [2, (call) => call.push(BigInt(call.code.length))],
  CODECOPY: [3, (call) => call.copy(call.code)],
  MCOPY: [3, (call) => call.copyWithinMemory()],
  POP: [2, (call) => void call.pop()],
  MLOAD: [3, (call) => call.push(toWord(call.memoryPart(call.pop(), 32n)))],
  MSTORE: [3, (call) => call.memoryPart(call.pop(), 32n).set(toBytes(call.pop()))],
  MSTORE8: [3, (call) => call.memoryPart(call.pop(), 1n).fill(Number(call.pop() & 0xffn))],
  JUMP: [8, (call) => call.jump(call.pop())],
  JUMPI: [
    10,
    (call) => {
      const target = call.pop();
      const condition = call.pop();
      if (condition !== 0n) call.jump(target);
    },
  ],
  JUMPDEST: [1, () => undefined],
  RETURN: [0, (call) => call.finish("returned", call.memoryPart(call.pop(), call.pop()))],
  REVERT: [0, (call) => call.finish("reverted", call.memoryPart(call.pop(), call.pop()))],
};

function toBytes(word: bigint): Uint8Array {
  const bytes = new Uint8Array(WORD);
  const view = new DataView(bytes.buffer);
  for (let at = 0; at < WORD; at += 8) view.setBigUint64(at, BigInt.asUintN(64, word >> BigInt(192 - 8 * at)));
  return bytes;
}

/** Pops one operand for each parameter of `run`, calls it, and pushes the result. */
function compute(call: Call, run: (...words: bigint[]) => bigint): void {
  const words: bigint[] = [];
  while (words.length < run.length) words.push(call.pop());
  call.push(run(...words));
}

/**
 * Returns the implementation of an opcode. Forbidden opcodes behave like `INVALID`, although `analyse` has already
 * rejected any code that contains them.
 */
function instructionOf(opcode: number): Instruction {
  const name = opcodeName(opcode) ?? "";
  const [, family, number] = /^(PUSH|DUP|SWAP)([1-9]\d?)$/.exec(name) ?? [];
  const count = Number(number);
  if (family === "PUSH") return { gas: 3, execute: (call) => call.pushData(count) };
  if (family === "DUP") return { gas: 3, execute: (call) => call.duplicate(count) };
  if (family === "SWAP") return { gas: 3, execute: (call) => call.swap(count) };
  const [gas, run] = FUNCTIONS[name] ?? [];
  if (gas !== undefined && run !== undefined) return { gas, execute: (call) => compute(call, run) };
  const [price, execute] = ACTIONS[name] ?? [0, fail];
  return { gas: price, execute };
}

function fail(): never {
  throw new Failure();
}

const INSTRUCTIONS = Array.from({ length: 256 }, (_, opcode) => instructionOf(opcode));
