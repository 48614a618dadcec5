import { isHexString, type BytesLike, type ErrorDescription } from "ethers";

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

/**
 * Decodes revert data as one of an ABI's errors, or as `Error(string)` or `Panic`. A token or a recipient can revert
 * with any bytes, so this never throws, and neither does reading the arguments of the result.
 *
 * @returns Null if the ABI does not declare the error, or if its arguments are malformed.
 */
export function parseRevert(
  abi: { parseError(data: BytesLike): ErrorDescription | null },
  data: BytesLike,
): ErrorDescription | null {
  try {
    const error = abi.parseError(data);
    // ethers reports some malformed arguments, such as invalid UTF-8, only when they are read.
    error?.args.toArray(true);
    return error;
  } catch {
    return null;
  }
}
