import { getBytes, toBeHex } from "ethers";
import { BLOB_BYTES, ELEMENTS_PER_BLOB } from "../../../protocol/layer2/batches/blobs";
import type { SidecarBlob } from "../../../runtime/ports";

export const MODULUS = 0x73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff00000001n;
export const INFINITY = `0xc0${"00".repeat(47)}`;

export function blobOf(element: (index: number) => bigint): Uint8Array {
  const blob = new Uint8Array(BLOB_BYTES);
  for (let index = 0; index < ELEMENTS_PER_BLOB; index++) blob.set(getBytes(toBeHex(element(index), 32)), 32 * index);
  return blob;
}

/** Commitment and proof of {@link powers}. */
export const COMMITMENT =
  "0xa421e229565952cfff4ef3517100a97da1d4fe57956fa50a442f92af03b1bf37adacc8ad4ed209b31287ea5bb94d9d06";
export const PROOF =
  "0xa2aeea08a9cd37fb0b089b1938bbe7eedd4ea6120dc70f45d59ad077008d08be115b858350b1eff645148fe4470b65c8";

/** Powers of two from 2^256 on, as in the public test vectors of EIP-4844. */
export function powers(): Uint8Array {
  let power = (1n << 256n) % MODULUS;
  return blobOf(() => {
    const element = power;
    power = (power * 2n) % MODULUS;
    return element;
  });
}

/** Returns {@link powers} with its commitment and proof. This takes no KZG setup, which needs seconds to load. */
export const powersSidecar = (): SidecarBlob => ({
  blob: powers(),
  commitment: getBytes(COMMITMENT),
  proof: getBytes(PROOF),
});
