import { EVM_MODULE } from "./evmModule";
import { instantiate } from "./wasmEvm";

/**
 * The hashing functions that the WebAssembly module exports (see `assembly/evm.ts`). Addresses are offsets into
 * `memory`.
 */
interface Exports {
  readonly memory: { readonly buffer: ArrayBuffer };
  readonly DATA: { readonly value: number };
  begin(): void;
  /** Absorbs the complete 136-byte blocks of an input range into the Keccak state. */
  absorb(from: number, size: number): void;
  /** Absorbs the remaining input, finishes the hash, and returns the address of the digest. */
  digest(from: number, size: number): number;
}

/**
 * The size of the chunks in which long inputs are hashed. It is a whole number of 136-byte Keccak blocks that fits in
 * the module's input buffer.
 */
const PART_BYTES = 480 * 136;
const DIGEST_BYTES = 32;

/**
 * Creates a Keccak-256 function backed by the WebAssembly implementation that the rules EVM also uses. It accepts
 * inputs of any length.
 */
export async function createKeccak256(): Promise<(bytes: Uint8Array) => Uint8Array> {
  const wasm = (await instantiate(EVM_MODULE)) as Exports;
  const memory = new Uint8Array(wasm.memory.buffer);
  const input = wasm.DATA.value;
  return (bytes) => {
    wasm.begin();
    let rest = bytes;
    while (rest.length > PART_BYTES) {
      memory.set(rest.subarray(0, PART_BYTES), input);
      wasm.absorb(input, PART_BYTES);
      rest = rest.subarray(PART_BYTES);
    }
    memory.set(rest, input);
    const at = wasm.digest(input, rest.length);
    return memory.slice(at, at + DIGEST_BYTES);
  };
}
