import { Wallet } from "ethers";
import { loadPrivateKey, type KeyOptions, type KeySource } from "../config/keystore";
import { RemoteKey, type ObserveRequest } from "./remoteKey";

/** A local or remote key. Either kind signs typed data, and can be the signer of a transaction manager. */
export type Key = Wallet | RemoteKey;

/**
 * Opens a configured key. A remote signer is not contacted yet, so a process can start while its signer is down.
 * @throws `KEYSTORE_INVALID` if a keystore cannot be decrypted.
 */
export async function openKey(source: KeySource, options: KeyOptions, observe?: ObserveRequest): Promise<Key> {
  return "rpc" in source ? new RemoteKey(source, observe) : new Wallet(await loadPrivateKey(source, options));
}
