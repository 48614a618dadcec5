// Entry point of `npm start` and of the scripts `trial`, `rehearsal`, `relayer`, `site` and `build`. It rebuilds
// whatever is stale, and then runs the program in this same process, so that it receives signals and owns the exit code.
require("./requireNode.cjs");
const { join } = require("node:path");
const { pathToFileURL } = require("node:url");
const { sourceCommit } = require("./sourceCommit.cjs");
const { TARGETS, buildInBackground, ensureBuilt } = require("./targets.cjs");

/** @import { TargetName } from "./targets.cjs" */

/**
 * The targets that each command needs. A command's own script is in the first one.
 * @type {Record<string, TargetName[]>}
 */
const COMMANDS = {
  start: ["devnet"],
  trial: ["devnet", "programs"],
  rehearsal: ["devnet"],
  relayer: ["programs"],
  site: ["programs", "web"],
  build: /** @type {TargetName[]} */ (Object.keys(TARGETS)),
};
/**
 * The targets that a command needs only after it has deployed its contracts.
 * @type {Record<string, TargetName[]>}
 */
const LATER = { start: ["programs", "web"] };

/**
 * @param {string} command
 * @param {string[]} args
 */
async function launch(command, args) {
  if (!Object.hasOwn(COMMANDS, command)) {
    throw new Error(`Usage: node tools/build/launch.cjs <${Object.keys(COMMANDS).join("|")}> [arguments]`);
  }
  const builds = (COMMANDS[command] ?? []).map(ensureBuilt);
  const later = (LATER[command] ?? []).map(buildInBackground);
  // Waits for all builds even if one fails, so that their output does not arrive after the error.
  const results = await Promise.allSettled(builds);
  const failure = results.find((result) => result.status === "rejected");
  if (failure !== undefined) {
    await Promise.all(later);
    throw failure.reason;
  }
  if (command === "build") return undefined;
  const [folder = ""] = await Promise.all(builds);
  const script = join(folder, `${command}.js`);
  // The bundles match the working tree at this moment. The program and its child processes report this commit.
  process.env.SOURCE_COMMIT = sourceCommit(join(__dirname, "../..")) ?? "";
  process.argv = [process.execPath, script, ...args];
  return script;
}

launch(process.argv[2] ?? "", process.argv.slice(3)).then(
  (script) => script && import(pathToFileURL(script).href),
  (error) => {
    console.error(error.message);
    process.exitCode = 1;
  },
);
