import { readFileSync } from "node:fs";
import { join } from "node:path";
import { version } from "../package.json";
import { FIRST_VERSION, versionOfJson } from "../protocol/storedVersion";
import { RelayerError } from "./errors";
import { documentLink } from "./hints";
import { BUILD_FOLDER, IS_PACKAGE, PRODUCT_FOLDER } from "./installation";

/**
 * Reads the commit that a release archive or the npm package records in a `package.json`, under the name that npm uses.
 */
export function releasedCommit(): string | undefined {
  const manifest = join(IS_PACKAGE ? BUILD_FOLDER : PRODUCT_FOLDER, "package.json");
  try {
    return (JSON.parse(readFileSync(manifest, "utf8")) as { gitHead?: string }).gitHead;
  } catch {
    // The programs also run if only their bundles were copied.
    return undefined;
  }
}

/**
 * Identifies this build. The commit is not compiled into the bundles, because every commit would then rebuild them. It
 * comes from the release, or in a clone from the launcher (`tools/build/launch.cjs`).
 */
export const BUILD: { readonly version: string; readonly commit: string } = {
  version,
  commit: releasedCommit()?.replace(/(?<=^\w{12})\w+/, "") ?? (process.env.SOURCE_COMMIT || "unknown"),
};

/** The output of `--version`, such as `3.0.0 (commit 3fa9c1d07b2e)`. */
export const VERSION_TEXT = `${BUILD.version} (commit ${BUILD.commit})`;

/**
 * Creates the error for data that a newer version of the programs wrote.
 * @param subject Starts the message, as in "The sponsor's database".
 */
export function dataTooNew(subject: string, found: number | string, supported: number | string): RelayerError {
  return new RelayerError(
    "DATA_TOO_NEW",
    `${subject} was written by a newer version of this program. It has version ${found}, and this program supports ` +
      `up to ${supported}. The data is not damaged and was not changed. Run the newer version, or roll back by ` +
      `restoring a backup from before the upgrade (${documentLink("docs/guides/operate/upgrade.md")}).`,
    { alert: true, context: { found, supported } },
  );
}

/**
 * Rejects data whose format is newer than this program supports.
 *
 * Every stored format has a version in a place that later formats must keep. A reader calls this before it validates
 * anything else and before it writes, so that newer data is never reported as corrupt, repaired or replaced.
 * @throws DATA_TOO_NEW if `found` is greater than `supported`.
 */
export function requireKnownFormat(subject: string, found: number, supported: number): void {
  if (found > supported) throw dataTooNew(subject, found, supported);
}

/**
 * Like {@link requireKnownFormat} for a JSON document with a top-level `version`. Ignores text that is not JSON.
 * @param supported Omit it for a format that does not state a version.
 */
export function requireKnownJson(subject: string, text: string, supported = FIRST_VERSION): void {
  requireKnownFormat(subject, versionOfJson(text), supported);
}
