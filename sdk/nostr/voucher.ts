import { recoverAddress } from "ethers";
import { VOUCHER_SECONDS, visitData, type Voucher } from "../../protocol/nostr/nostr";
import { typedDigest } from "./typedDigest";

/**
 * Returns true if the voucher was signed by its account for the visitor key `key`, and is valid at `now`, which is in
 * Unix milliseconds.
 */
export function vouchesFor(voucher: Voucher, key: string, now: number): boolean {
  const left = voucher.until - now / 1_000;
  if (left <= 0 || left > 2 * VOUCHER_SECONDS) return false;
  try {
    const { domain, message } = visitData(key, voucher);
    const digest = typedDigest(domain, "Visit(bytes32 relayKey,uint64 until)", message.relayKey, message.until);
    return recoverAddress(digest, voucher.signature).toLowerCase() === voucher.account.toLowerCase();
  } catch {
    return false;
  }
}
