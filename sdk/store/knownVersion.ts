import { FIRST_VERSION } from "../../protocol/storedVersion";
import { SdkError } from "../errors";

/**
 * Rejects stored data whose format is newer than the first one, which is the only one that this SDK reads.
 *
 * @param subject Names the data in the error's message.
 * @throws `DATA_TOO_NEW`
 */
export function requireKnownVersion(subject: string, found: number): void {
  if (found <= FIRST_VERSION) return;
  const message = `${subject} has version ${found}`;
  throw new SdkError("DATA_TOO_NEW", { context: { message, found, supported: FIRST_VERSION } });
}
