import { readFile } from "node:fs/promises";
import { nodeFileSystem, replaceFile } from "../../sdk/store/fileSystem";
import { unlessMissing } from "../files/unlessMissing";

/**
 * Name of the empty file that a restore puts next to a service's data. It tells the service that its data may lack the
 * most recent things that it did.
 */
export const RESTORE_MARKER = "restored";

/**
 * Returns the point at which a service resumed after its data was restored, or undefined if the data was never
 * restored. Whatever happened before that point may be missing from the data, and nothing after it is.
 *
 * The first call after a restore stores the point in the marker, so that it survives restarts.
 * @param now Returns the current point, in any unit that only grows.
 */
export async function restorePoint(
  marker: string,
  now: () => Promise<bigint>,
  fs = nodeFileSystem,
): Promise<bigint | undefined> {
  const stored = await unlessMissing(readFile(marker, "utf8"));
  if (stored === undefined) return undefined;
  if (stored !== "") return BigInt(stored);
  const point = await now();
  await replaceFile(fs, marker, `${point}`);
  return point;
}
