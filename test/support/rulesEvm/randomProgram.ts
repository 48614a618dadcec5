import { opcodeName } from "../../../protocol/game/opcodes";
import { isAdmitted } from "../../../protocol/game/purity";
import type { Random } from "../random";
import { assemble } from "../assemble";

const STEPS = 120;
/** Words that are returned at most. */
const RETURNED_WORDS = 40;
const LENGTHS = [1, 1, 1, 2, 4, 8, 9, 16, 17, 20, 24, 31, 32, 32, 32];
/** Instructions that replace two words by one. Those with long code in the EVM are more frequent. */
const BINARY = (
  "ADD MUL SUB DIV DIV SDIV SDIV MOD MOD SMOD SMOD SIGNEXTEND SIGNEXTEND LT GT SLT SGT EQ AND OR XOR BYTE " +
  "SHL SHL SHR SHR SAR SAR"
).split(" ");
/** Binary instructions whose first operand is a count: few words are of interest. */
const COUNTED: ReadonlySet<string> = new Set(["SIGNEXTEND", "BYTE", "SHL", "SHR", "SAR"]);
/** Every admitted instruction without data of its own. */
const ADMITTED = Array.from({ length: 256 }, (_, opcode) => opcode)
  .filter((opcode) => isAdmitted(opcode))
  .map((opcode) => opcodeName(opcode) as string)
  .filter((name) => !/^PUSH[1-9]/.test(name));

/**
 * Writes a random program, which returns its whole stack. It keeps count of the stack's height, so that most programs run
 * to their end; some instructions ignore it.
 */
class ProgramWriter {
  private readonly code: number[] = [];
  private readonly labels: number[] = [];
  /** Offsets of targets that are filled in at the end. */
  private readonly jumps: number[] = [];
  private height = 0;

  /** Steps with their weights. */
  private readonly steps: readonly (readonly [weight: number, write: () => void])[] = [
    [18, () => this.pushWord()],
    [30, () => this.binary()],
    [6, () => this.write(this.random.pick(["ADDMOD", "MULMOD"]), -2)],
    [2, () => this.power()],
    [4, () => this.write(this.random.pick(["ISZERO", "NOT"]), 0)],
    [8, () => this.write(`DUP${1 + this.random.below(Math.min(16, this.height))}`, 1)],
    [6, () => this.write(`SWAP${1 + this.random.below(Math.min(16, this.height - 1))}`, 0)],
    [4, () => this.write(`${this.offset()} ${this.random.pick(["MSTORE", "MSTORE8"])}`, -1)],
    [3, () => this.write(`${this.offset()} ${this.random.pick(["MLOAD", "CALLDATALOAD"])}`, 1)],
    [3, () => this.write(`${this.offset()} ${this.offset()} KECCAK256`, 1)],
    [3, () => this.copy()],
    [3, () => this.write(this.random.pick(["CALLVALUE", "CALLDATASIZE", "CODESIZE", "PUSH0"]), 1)],
    [1, () => this.write("POP", -1)],
    [3, () => this.label()],
    [2, () => this.jump("JUMPI")],
    [0.3, () => this.jump("JUMP")],
    [0.2, () => this.write(this.random.pick(ADMITTED), 0)],
  ];

  constructor(private readonly random: Random) {}

  program(): Uint8Array {
    const total = this.steps.reduce((sum, [weight]) => sum + weight, 0);
    for (let count = 5 + this.random.below(STEPS); count > 0; count--) {
      while (this.height < 3) this.pushWord();
      let at = (this.random.below(1_000) / 1_000) * total;
      const step = this.steps.find(([weight]) => {
        at -= weight;
        return at < 0;
      });
      step?.[1]();
    }
    this.label();
    for (let word = 0; word < Math.min(this.height, RETURNED_WORDS); word++) {
      this.write(`${short(32 * word)} MSTORE`, -1);
    }
    this.write(`${short(0x500 + this.random.below(256))} PUSH0`, 2);
    this.write(this.random.below(12) === 0 ? "REVERT" : "RETURN", -2);
    this.aimJumps();
    const isCut = this.random.below(15) === 0;
    return Uint8Array.from(isCut ? this.code.slice(0, 1 + this.random.below(this.code.length)) : this.code);
  }

  /** Writes instructions that change the stack's height by `growth`. */
  private write(source: string, growth: number): void {
    this.code.push(...assemble(source));
    this.height += growth;
  }

  private pushWord(): void {
    const { random } = this;
    const bytes = random.bytes(random.pick(LENGTHS));
    // Carries, borrows and signs need words with many bits that are equal.
    const shape = random.below(6);
    if (shape === 0) bytes.fill(0xff);
    if (shape === 1) bytes.fill(0).fill(1 << random.below(8), 0, 1);
    if (shape === 2) bytes.fill(0, 1);
    if (shape === 3) bytes.fill(0xff, 1);
    this.write(hex(bytes), 1);
  }

  private binary(): void {
    const name = this.random.pick(BINARY);
    if (COUNTED.has(name) && this.random.below(8) !== 0) {
      this.write(`${hex([this.random.below(name.startsWith("S") && name !== "SIGNEXTEND" ? 256 : 34)])}`, 1);
    }
    this.write(name, -1);
  }

  private power(): void {
    // Most exponents are short.
    if (this.random.below(3) !== 0) this.write(`${hex(this.random.bytes(1))} SWAP1`, 1);
    this.write("EXP", -1);
  }

  private copy(): void {
    const name = this.random.pick(["CALLDATACOPY", "CODECOPY", "MCOPY"]);
    this.write(`${this.offset()} ${this.offset()} ${this.offset()} ${name}`, 0);
  }

  private offset(): string {
    return short(this.random.below(5 * 256));
  }

  private label(): void {
    this.labels.push(this.code.length);
    this.write("JUMPDEST", 0);
  }

  private jump(name: "JUMP" | "JUMPI"): void {
    this.jumps.push(this.code.length + 1);
    this.write(`0x0000 ${name}`, name === "JUMP" ? 0 : -1);
  }

  private aimJumps(): void {
    for (const at of this.jumps) {
      const isWild = this.random.below(20) === 0;
      const target = isWild ? this.random.below(this.code.length) : this.random.pick(this.labels);
      this.code.splice(at, 2, target >> 8, target & 0xff);
    }
  }
}

const hex = (bytes: Iterable<number>): string => `0x${Buffer.from([...bytes]).toString("hex")}`;
const short = (value: number): string => hex([value >> 8, value & 0xff]);

export function randomProgram(random: Random): Uint8Array {
  return new ProgramWriter(random).program();
}
