/**
 * Returns the first 12 digits of the commit that is checked out in `root`, followed by `-dirty` if a tracked file was
 * modified. The environment variable `SOURCE_COMMIT` overrides it, for builds without a Git repository. The
 * commit is not part of the bundles, so a new commit causes no rebuild.
 *
 * @returns Undefined if `root` is not a clone, or if Git is not installed.
 */
export function sourceCommit(root: string): string | undefined;
