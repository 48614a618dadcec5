import { concat, id, keccak256 } from "ethers";
import { wordToHex } from "../../protocol/hex";

interface Domain {
  readonly name: string;
  readonly version: string;
  readonly chainId: number;
  readonly verifyingContract: string;
}

/**
 * Computes the EIP-712 digest of a struct whose fields each fit in one 32-byte word. This avoids the general encoder of
 * ethers, which would increase the web app's bundle size.
 */
export function typedDigest(domain: Domain, type: string, ...fields: readonly (string | number)[]): string {
  const separator = struct(
    "EIP712Domain(string name,string version,uint256 chainId,address verifyingContract)",
    id(domain.name),
    id(domain.version),
    domain.chainId,
    domain.verifyingContract,
  );
  return keccak256(concat(["0x1901", separator, struct(type, ...fields)]));
}

const struct = (type: string, ...fields: readonly (string | number)[]): string =>
  keccak256(concat([id(type), ...fields.map((field) => wordToHex(BigInt(field)))]));
