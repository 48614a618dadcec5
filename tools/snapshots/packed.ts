import { createHash } from "node:crypto";
import { PACKED_BUILD, packBuild, readPacked, writePacked } from "../../deploy/build/packedArtifacts";
import { differences } from "./differences";

/**
 * Updates the packed build if it is out of date. With `check`, it only reports the differences. Returns true if it was
 * up to date.
 */
export async function snapshotPacked(check: boolean): Promise<boolean> {
  const now = await packBuild();
  const before = await readPacked().catch(() => undefined);
  // Compare the uncompressed content, because Node.js versions compress the same text differently.
  const isSame = now === before;
  const changed = before === undefined ? ["cannot be read"] : differences(digests(before), digests(now));
  for (const line of isSame ? ["as before"] : changed) console.log(`${PACKED_BUILD}: ${line}`);
  if (!check && !isSame) await writePacked(now);
  return isSame;
}

/** Returns a short hash of each contract and each source file in a packed build. */
function digests(text: string): Readonly<Record<string, string>> {
  const { contracts = {}, sources = {} } = JSON.parse(text) as Readonly<
    Record<string, Readonly<Record<string, unknown>>>
  >;
  const digest = (value: unknown): string =>
    createHash("sha256").update(JSON.stringify(value)).digest("hex").slice(0, 8);
  const named = (what: string, entries: object): readonly (readonly [string, string])[] =>
    Object.entries(entries).map(([name, value]) => [`${what} ${name}`, digest(value)]);
  return Object.fromEntries([...named("source", sources), ...named("code of", contracts)]);
}
