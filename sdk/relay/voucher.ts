import { verifyTypedData } from "ethers";
import { VOUCHER_SECONDS, visitData, type Voucher } from "../../protocol/world/relay";

/** True if the voucher's account has signed it for `key`, and it holds at `now`, in Unix milliseconds. */
export function vouchesFor(voucher: Voucher, key: string, now: number): boolean {
  const left = voucher.until - now / 1_000;
  if (left <= 0 || left > 2 * VOUCHER_SECONDS) return false;
  const { domain, types, message } = visitData(key, voucher);
  try {
    return verifyTypedData(domain, types, message, voucher.signature).toLowerCase() === voucher.account.toLowerCase();
  } catch {
    return false;
  }
}
