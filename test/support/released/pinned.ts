import { existsSync, readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";

const RELEASED = join(__dirname, "../../released");

/** Returns the content of a JSON file in `test/released/<release>`, for each release that has pinned it. */
export function pinnedByRelease<Content>(name: string): readonly (readonly [release: string, content: Content])[] {
  const releases = readdirSync(RELEASED).filter((release) => existsSync(join(RELEASED, release, name)));
  if (releases.length === 0) throw new Error(`No release in ${RELEASED} has the file ${name}.`);
  return releases.map((release) => [release, JSON.parse(readFileSync(join(RELEASED, release, name), "utf8"))]);
}
