// npm runs this script before it packs the repository, and when another project installs it from a Git URL or a folder.
// It also runs it in two cases that need no build, which the script tells apart.
const { existsSync, realpathSync } = require("node:fs");
const { join } = require("node:path");

const INSTALL_COMMANDS = ["install", "ci", "install-test", "install-ci-test"];

/** Returns true if npm is installing a checkout's own dependencies, which is also the first step of a Git install. */
function isInstallingDependencies() {
  const { npm_command: command = "", npm_config_local_prefix: project, npm_config_global: isGlobal } = process.env;
  if (!INSTALL_COMMANDS.includes(command) || isGlobal === "true" || project === undefined) return false;
  return realpathSync(project) === realpathSync(join(__dirname, "../.."));
}

const builder = join(__dirname, "preparePackage.ts");
// A project can depend on the folder of an installed package, which is already built and has no sources.
const hasSources = existsSync(builder);

if (hasSources && !isInstallingDependencies()) {
  require("../build/requireNode.cjs");
  // @ts-expect-error The loader has no type declarations.
  require("tsx/cjs");
  require(builder);
}
