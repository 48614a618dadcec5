import type { Log } from "../../../runtime/log/log";
import { INSTALL_NATIVE_RECOVERY } from "./judgeMachine";
import { hasNativeRecovery } from "../signatures/ledgerCrypto";

/**
 * Logs a warning if this process recovers signers in JavaScript, which is about 40 times slower than the native library.
 * The process still starts, because a slow follower can check ordinary batches and prove fraud, and a stopped one cannot.
 */
export function warnOfSlowRecovery(log: Log, isNative = hasNativeRecovery()): void {
  if (isNative) return;
  log.warn(
    { remedy: INSTALL_NATIVE_RECOVERY },
    "native secp256k1 library is missing, so this process cannot keep up with a busy rollup",
  );
}
