import { getBytes } from "ethers";
import { opcodeName } from "../../protocol/game/opcodes";

const OPCODES = new Map(Array.from({ length: 256 }, (_, opcode) => [opcodeName(opcode) ?? "", opcode] as const));
const PUSH0 = 0x5f;

/** Assembles instructions; a hexadecimal number becomes a PUSH with as many bytes as it has. */
export function assemble(source: string): Uint8Array {
  return Uint8Array.from(
    source
      .trim()
      .split(/\s+/)
      .flatMap((token) => {
        if (token.startsWith("0x")) return [PUSH0 + getBytes(token).length, ...getBytes(token)];
        const opcode = OPCODES.get(token);
        if (opcode === undefined) throw new RangeError(`there is no instruction ${token}`);
        return [opcode];
      }),
  );
}
