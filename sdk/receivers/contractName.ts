import { hasFingerprint } from "../../protocol/releases/codeFingerprint";
import { EARLIER_CODE } from "../../protocol/releases/earlierCode";
import { SERVED_CODE } from "../../protocol/releases/servedCode";

/**
 * Returns the name of this project's contract that has this runtime code, in any release and deployment. The tables are
 * too large for a web page, so only commands use this function.
 */
export function contractName(code: string): string | undefined {
  const fingerprints = [SERVED_CODE, ...Object.values(EARLIER_CODE)].flatMap((table) => Object.entries(table));
  return fingerprints.find(([, fingerprint]) => hasFingerprint(code, fingerprint))?.[0];
}
