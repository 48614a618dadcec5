import { statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryFolder } from "./temporaryFolder";

/** Returns the mode that this system reports for a file that was created for its owner only. */
export function privateFileMode(): number {
  const file = join(temporaryFolder("mode-"), "private");
  writeFileSync(file, "", { mode: 0o600 });
  return statSync(file).mode;
}
