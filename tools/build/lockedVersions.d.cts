/**
 * Checks that the installed packages match `package-lock.json`. Otherwise, a build after `git pull` would silently
 * bundle the old version of a dependency.
 *
 * @throws If a package is installed at another version.
 */
export function requireLockedVersions(root: string): void;
