const { existsSync, readFileSync } = require("node:fs");
const { join } = require("node:path");

/** @param {string} path */
const readJson = (path) => JSON.parse(readFileSync(path, "utf8"));

/** @type {typeof import("./lockedVersions.cjs").requireLockedVersions} */
function requireLockedVersions(root) {
  if (!existsSync(join(root, "node_modules"))) throw new Error('The dependencies are not installed. Run "npm ci".');
  for (const [folder, { version }] of Object.entries(readJson(join(root, "package-lock.json")).packages)) {
    const manifest = join(root, folder, "package.json");
    // Packages for other platforms are not installed, and the bundler reports any missing package that it needs.
    if (folder === "" || !existsSync(manifest)) continue;
    const installed = readJson(manifest).version.replace(/^v/, "");
    if (installed !== version) {
      throw new Error(`${folder} is at version ${installed}, but package-lock.json requires ${version}. Run "npm ci".`);
    }
  }
}

module.exports = { requireLockedVersions };
