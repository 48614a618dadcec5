import { getBytes, keccak256 } from "ethers";
import { createKeccak256 } from "../sdk/rules/engine/keccak256";

/**
 * Makes ethers use the keccak256 in WebAssembly, which is far faster than the one in JavaScript: a relayer constantly
 * recomputes hash chains and verifies proofs. For 64-byte inputs, it is also faster than `hash-wasm` and `keccak`.
 */
export async function useFastKeccak(): Promise<void> {
  keccak256.register(await createKeccak256());
  // Detect a broken build of the module by the known hash of empty input.
  const empty = "0xc5d2460186f7233c927e7db2dcc703c0e500b653ca82273b7bfad8045d85a470";
  if (keccak256(getBytes("0x")) !== empty) {
    throw new Error("The WebAssembly implementation of keccak256 failed its self-test.");
  }
}
