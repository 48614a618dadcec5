import { concat, id, keccak256, recoverAddress } from "ethers";
import { wordToHex } from "../../protocol/hex";
import { VOUCHER_SECONDS, visitData, type Voucher } from "../../protocol/world/relay";

/** True if the voucher's account has signed it for `key`, and it holds at `now`, in Unix milliseconds. */
export function vouchesFor(voucher: Voucher, key: string, now: number): boolean {
  const left = voucher.until - now / 1_000;
  if (left <= 0 || left > 2 * VOUCHER_SECONDS) return false;
  try {
    return (
      recoverAddress(digestOf(visitData(key, voucher)), voucher.signature).toLowerCase() ===
      voucher.account.toLowerCase()
    );
  } catch {
    return false;
  }
}

/** Hashes by EIP-712. Ethers' general encoder would add its weight to the world's page. */
function digestOf({ domain, message }: ReturnType<typeof visitData>): string {
  const struct = (type: string, ...fields: readonly (string | number)[]): string =>
    keccak256(concat([id(type), ...fields.map((field) => wordToHex(BigInt(field)))]));
  const separator = struct(
    "EIP712Domain(string name,string version,uint256 chainId,address verifyingContract)",
    ...[id(domain.name), id(domain.version), domain.chainId, domain.verifyingContract],
  );
  const visit = struct("Visit(bytes32 relayKey,uint64 until)", message.relayKey, message.until);
  return keccak256(concat(["0x1901", separator, visit]));
}
