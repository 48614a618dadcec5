const { spawn } = require("node:child_process");
const { once } = require("node:events");
const { setPriority } = require("node:os");
const { join, resolve } = require("node:path");
const { addBrotli } = require("./brotli.cjs");
const { buildIfStale } = require("./cache.cjs");
const { requireLockedVersions } = require("./lockedVersions.cjs");

/** @import { Target, TargetName } from "./targets.cjs" */

const ROOT = resolve(__dirname, "../..");

/** Inputs of every target. npm rewrites `node_modules/.package-lock.json` whenever it installs something. */
const TOOLCHAIN = [
  "package.json",
  "package-lock.json",
  "node_modules/.package-lock.json",
  "tsconfig.json",
  "LICENSE",
  "tools/build",
];
const SERVER_SOURCES = ["protocol", "sdk", "runtime", "relayer", "services"];

/** @type {typeof import("./targets.cjs").TARGETS} */
const TARGETS = {
  programs: {
    title: "the relayer and the services",
    output: "dist/bin",
    inputs: [...TOOLCHAIN, ...SERVER_SOURCES],
    builder: ["tools/build/bundle.ts", "programs"],
  },
  web: {
    title: "the web app",
    output: "dist/web",
    inputs: [...TOOLCHAIN, "protocol", "sdk", "web"],
    builder: ["web/build.ts"],
  },
  devnet: {
    title: "the local network",
    output: "dist/devnet",
    inputs: [...TOOLCHAIN, ...SERVER_SOURCES, "tools/compiler", "deploy", "tasks", "web", "devnet"],
    builder: ["tools/build/bundle.ts", "devnet"],
  },
};

/** With this niceness, a build gets a tenth of the CPU time of a normal thread that competes with it. */
const BACKGROUND_NICENESS = 10;

let hasLockedVersions = false;

/** @param {number} pid */
function yieldCpu(pid) {
  try {
    setPriority(pid, BACKGROUND_NICENESS);
  } catch {
    // The system denies the call, or this process already has a lower priority.
  }
}

/**
 * Runs a target's builder in a child process, so that no compiler is ever loaded into the calling program.
 * @param {Target} target
 * @param {string} draft
 * @param {boolean} isBackground
 */
async function runBuilder({ title, builder }, draft, isBackground) {
  if (!hasLockedVersions) requireLockedVersions(ROOT);
  hasLockedVersions = true;
  // Standard output belongs to the calling program, whose output may be parsed.
  process.stderr.write(`Building ${title}...\n`);
  const child = spawn(process.execPath, ["--require", "tsx/cjs", ...builder, draft], {
    cwd: ROOT,
    // The result must depend on the inputs alone, and Vite reads NODE_ENV.
    env: { ...process.env, NODE_ENV: "production", NODE_OPTIONS: "" },
    stdio: ["ignore", 2, 2],
  });
  if (isBackground) child.once("spawn", () => yieldCpu(Number(child.pid)));
  const stop = () => child.kill();
  process.once("exit", stop);
  const [code] = await once(child, "exit");
  process.off("exit", stop);
  if (code !== 0) {
    throw new Error(`Could not build ${title}. Fix the errors above, or run "npm ci" if a package is missing.`);
  }
}

const builds = new Map();

/**
 * @param {TargetName} name
 * @returns {Promise<string>}
 */
function buildOnce(name, isBackground = false) {
  const target = TARGETS[name];
  if (!builds.has(name)) {
    builds.set(
      name,
      buildIfStale({ ...target, root: ROOT, build: (draft) => runBuilder(target, draft, isBackground) }),
    );
  }
  return builds.get(name);
}

/** @type {typeof import("./targets.cjs").buildInBackground} */
function buildInBackground(name) {
  return buildOnce(name, true).catch(() => undefined);
}

/** @type {Promise<void> | undefined} */
let compressing;

/** @type {typeof import("./targets.cjs").ensureBuilt} */
async function ensureBuilt(name) {
  const folder = await buildOnce(name);
  if (name !== "web") return folder;
  compressing ??= addBrotli(folder);
  await compressing;
  return folder;
}

/** @type {typeof import("./targets.cjs").webAppForLocalhost} */
function webAppForLocalhost() {
  return buildOnce("web");
}

/** @type {typeof import("./targets.cjs").builtProgram} */
async function builtProgram(name) {
  return join(await ensureBuilt("programs"), `${name}.js`);
}

module.exports = { TARGETS, buildInBackground, builtProgram, ensureBuilt, webAppForLocalhost };
