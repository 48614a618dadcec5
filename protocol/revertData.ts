import { isHexString } from "ethers";

/** Finds a contract's revert data in an error. Providers put it into different places, some of them nested. */
export function revertData(error: unknown, depth = 0): string | undefined {
  if (typeof error === "string") return isHexString(error) && error.length >= 10 ? error : undefined;
  if (typeof error !== "object" || error === null || depth > 4) return undefined;
  for (const key of ["data", "error", "info", "cause"]) {
    const found = revertData((error as Record<string, unknown>)[key], depth + 1);
    if (found !== undefined) return found;
  }
  return undefined;
}
