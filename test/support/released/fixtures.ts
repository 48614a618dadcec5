import { existsSync, readFileSync, readdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { brotliDecompressSync } from "node:zlib";
import { extractSync } from "tar";
import { FIXTURE_FILES, type FixtureManifest } from "../../../tools/fixture/fixtureFormat";
import { temporaryFolder } from "../temporaryFolder";

const RELEASED = resolve(__dirname, "../../released");

/** Returns the manifests of all committed fixtures. Throws if there is none, because their tests would vanish. */
export function releasedFixtures(): readonly FixtureManifest[] {
  const paths = readdirSync(RELEASED)
    .map((version) => join(RELEASED, version, FIXTURE_FILES.manifest))
    .filter((path) => existsSync(path));
  if (paths.length === 0) throw new Error(`${RELEASED} has no fixture. Restore the folder with Git.`);
  return paths.map((path) => JSON.parse(readFileSync(path, "utf8")) as FixtureManifest);
}

/** Unpacks a fixture into a temporary folder, and returns that folder. */
export function unpack({ version }: FixtureManifest): string {
  const directory = temporaryFolder("released-");
  const archive = brotliDecompressSync(readFileSync(join(RELEASED, version, FIXTURE_FILES.archive)));
  extractSync({ input: archive, cwd: directory, strict: true });
  return directory;
}
