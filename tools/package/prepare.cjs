// npm runs this script before it packs the repository, which it also does to install it from a Git URL. It runs it after
// an installation in the repository itself too, which needs no package.
const { realpathSync } = require("node:fs");
const { join } = require("node:path");

const { npm_command: command, npm_config_local_prefix: project } = process.env;
const isOwnProject = project !== undefined && realpathSync(project) === realpathSync(join(__dirname, "../.."));

if (!isOwnProject || ["pack", "publish", "run"].includes(command)) {
  require("../build/requireNode.cjs");
  require("tsx/cjs");
  require("./preparePackage.ts");
}
