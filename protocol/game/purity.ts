import { opcodeName } from "./opcodes";

/**
 * The result of checking a rules contract's bytecode. The `PurityChecker` contract makes the same check on chain.
 * - `pure`: the code contains only allowed opcodes.
 * - `empty`: there is no code.
 * - `impure`: the code contains a forbidden `opcode`, first at the byte position `offset`.
 */
export type Purity =
  | { readonly kind: "pure" }
  | { readonly kind: "empty" }
  | { readonly kind: "impure"; readonly offset: number; readonly opcode: number };

const ADMITTED_NAMES = new Set(
  (
    "STOP ADD MUL SUB DIV SDIV MOD SMOD ADDMOD MULMOD EXP SIGNEXTEND " +
    "LT GT SLT SGT EQ ISZERO AND OR XOR NOT BYTE SHL SHR SAR KECCAK256 " +
    "CALLVALUE CALLDATALOAD CALLDATASIZE CALLDATACOPY CODESIZE CODECOPY " +
    "POP MLOAD MSTORE MSTORE8 JUMP JUMPI JUMPDEST MCOPY RETURN REVERT INVALID"
  ).split(" "),
);

const ADMITTED: readonly boolean[] = Array.from({ length: 256 }, (_, opcode) => {
  const name = opcodeName(opcode) ?? "";
  return ADMITTED_NAMES.has(name) || /^(PUSH|DUP|SWAP)/.test(name);
});

/**
 * Returns true if a rules contract may contain this opcode. The allowed opcodes cover computation, control flow, the
 * stack, memory, the call's own input and the contract's own code. Storage, external calls, logs and block data are
 * forbidden, so that rules give the same result wherever they run.
 */
export function isAdmitted(opcode: number): boolean {
  return ADMITTED[opcode] ?? false;
}

/**
 * Checks a rules contract for forbidden opcodes, and reports the first one. Like the EVM, it skips the data of `PUSH`
 * instructions. Unreachable bytes are checked too, so compile the rules without appended metadata.
 *
 * @param code The deployed bytecode, not the creation code.
 */
export function inspectCode(code: Uint8Array): Purity {
  if (code.length === 0) return { kind: "empty" };
  let offset = 0;
  while (offset < code.length) {
    const opcode = code[offset] ?? 0;
    if (!isAdmitted(opcode)) return { kind: "impure", offset, opcode };
    offset += opcode >= 0x60 && opcode <= 0x7f ? opcode - 0x5e : 1;
  }
  return { kind: "pure" };
}
