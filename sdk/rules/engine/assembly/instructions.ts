/** Opcodes of the instructions that rules may contain, as `PurityChecker` admits them. */
export const enum Op {
  Stop = 0x00,
  Add = 0x01,
  Mul = 0x02,
  Sub = 0x03,
  Div = 0x04,
  Sdiv = 0x05,
  Mod = 0x06,
  Smod = 0x07,
  Addmod = 0x08,
  Mulmod = 0x09,
  Exp = 0x0a,
  Signextend = 0x0b,
  Lt = 0x10,
  Gt = 0x11,
  Slt = 0x12,
  Sgt = 0x13,
  Eq = 0x14,
  Iszero = 0x15,
  And = 0x16,
  Or = 0x17,
  Xor = 0x18,
  Not = 0x19,
  Byte = 0x1a,
  Shl = 0x1b,
  Shr = 0x1c,
  Sar = 0x1d,
  Keccak256 = 0x20,
  Callvalue = 0x34,
  Calldataload = 0x35,
  Calldatasize = 0x36,
  Calldatacopy = 0x37,
  Codesize = 0x38,
  Codecopy = 0x39,
  Pop = 0x50,
  Mload = 0x51,
  Mstore = 0x52,
  Mstore8 = 0x53,
  Jump = 0x56,
  Jumpi = 0x57,
  Jumpdest = 0x5b,
  Mcopy = 0x5e,
  Push0 = 0x5f,
  Push1 = 0x60,
  Push2 = 0x61,
  Push32 = 0x7f,
  Dup1 = 0x80,
  Dup16 = 0x8f,
  Swap1 = 0x90,
  Swap16 = 0x9f,
  Return = 0xf3,
  Revert = 0xfd,
  Invalid = 0xfe,
}

/** The bits of `shapeOf`. The length of an instruction includes the data of a PUSH. */
export const enum Shape {
  Length = 0x3f,
  Forbidden = 0x40,
  JumpTarget = 0x80,
}

/** By opcode: one byte each for static gas, shape, words taken from the stack, and words put back. */
const TABLE: usize = memory.data(256 * 4, 16);

function describe(from: Op, to: Op, gas: u32, taken: u32, left: u32): void {
  // The shape is that of a plain instruction of one byte.
  const entry = gas | (1 << 8) | (taken << 16) | (left << 24);
  for (let op: i32 = from; op <= to; op++) store<u32>(TABLE + (op << 2), entry);
}

/** Fills the table. An instruction's price for memory, words or exponents is added when it runs. */
export function describeInstructions(): void {
  for (let op = 0; op < 256; op++) store<u32>(TABLE + (op << 2), Shape.Forbidden << 8);
  describe(Op.Stop, Op.Stop, 0, 0, 0);
  describe(Op.Add, Op.Add, 3, 2, 1);
  describe(Op.Mul, Op.Mul, 5, 2, 1);
  describe(Op.Sub, Op.Sub, 3, 2, 1);
  describe(Op.Div, Op.Smod, 5, 2, 1);
  describe(Op.Addmod, Op.Mulmod, 8, 3, 1);
  describe(Op.Exp, Op.Exp, 10, 2, 1);
  describe(Op.Signextend, Op.Signextend, 5, 2, 1);
  describe(Op.Lt, Op.Eq, 3, 2, 1);
  describe(Op.Iszero, Op.Iszero, 3, 1, 1);
  describe(Op.And, Op.Xor, 3, 2, 1);
  describe(Op.Not, Op.Not, 3, 1, 1);
  describe(Op.Byte, Op.Sar, 3, 2, 1);
  describe(Op.Keccak256, Op.Keccak256, 30, 2, 1);
  describe(Op.Callvalue, Op.Callvalue, 2, 0, 1);
  describe(Op.Calldataload, Op.Calldataload, 3, 1, 1);
  describe(Op.Calldatasize, Op.Calldatasize, 2, 0, 1);
  describe(Op.Calldatacopy, Op.Calldatacopy, 3, 3, 0);
  describe(Op.Codesize, Op.Codesize, 2, 0, 1);
  describe(Op.Codecopy, Op.Codecopy, 3, 3, 0);
  describe(Op.Pop, Op.Pop, 2, 1, 0);
  describe(Op.Mload, Op.Mload, 3, 1, 1);
  describe(Op.Mstore, Op.Mstore8, 3, 2, 0);
  describe(Op.Jump, Op.Jump, 8, 1, 0);
  describe(Op.Jumpi, Op.Jumpi, 10, 2, 0);
  describe(Op.Jumpdest, Op.Jumpdest, 1, 0, 0);
  describe(Op.Mcopy, Op.Mcopy, 3, 3, 0);
  describe(Op.Push0, Op.Push0, 2, 0, 1);
  describe(Op.Push1, Op.Push32, 3, 0, 1);
  for (let n: u32 = 0; n < 16; n++) {
    describe(Op.Dup1 + n, Op.Dup1 + n, 3, n + 1, n + 2);
    describe(Op.Swap1 + n, Op.Swap1 + n, 3, n + 2, n + 2);
  }
  describe(Op.Return, Op.Return, 0, 2, 0);
  describe(Op.Revert, Op.Revert, 0, 2, 0);
  describe(Op.Invalid, Op.Invalid, 0, 0, 0);
  store<u8>(TABLE + (Op.Jumpdest << 2), Shape.JumpTarget | 1, 1);
  for (let op: i32 = Op.Push1; op <= Op.Push32; op++) store<u8>(TABLE + (op << 2), op - Op.Push0 + 1, 1);
}

export function staticGas(op: i32): u32 {
  return load<u8>(TABLE + (op << 2));
}

export function shapeOf(op: i32): i32 {
  return load<u8>(TABLE + (op << 2), 1);
}

export function wordsTaken(op: i32): i32 {
  return load<u8>(TABLE + (op << 2), 2);
}

export function wordsLeft(op: i32): i32 {
  return load<u8>(TABLE + (op << 2), 3);
}
