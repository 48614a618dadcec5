import { createHash } from "node:crypto";
import { PACKED_BUILD, packBuild, readPacked, writePacked } from "../../deploy/build/packedArtifacts";
import { differences } from "./differences";

/** Updates the packed build if it is stale; with `check` only reports that. */
export async function snapshotPacked(check: boolean): Promise<boolean> {
  const now = await packBuild();
  const before = await readPacked().catch(() => undefined);
  // Compares the content, because versions of Node.js compress the same text differently.
  const isSame = now === before;
  const changed = before === undefined ? ["cannot be read"] : differences(digests(before), digests(now));
  for (const line of isSame ? ["as before"] : changed) console.log(`${PACKED_BUILD}: ${line}`);
  if (!check && !isSame) await writePacked(now);
  return isSame;
}

/** Returns a digest of each contract and source in the file. */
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
