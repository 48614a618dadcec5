// This file is plain JavaScript because it decides whether anything must be compiled. Loading a TypeScript compiler
// to answer that question would cost more than the answer saves.
const { createHash, randomUUID } = require("node:crypto");
const fs = require("node:fs");
const { basename, dirname, join } = require("node:path");
const { setTimeout: delay } = require("node:timers/promises");

/** @import { CachedBuild } from "./cache.cjs" */

/** File in each output folder that records the hash of the inputs and the size of every output. */
const STAMP_FILE = ".build.json";
/** Names that are never read by a build: documentation, hidden files, and folders that commands write to. */
const IGNORED = /^\.|\.md$|^(node_modules|dist|deployments)$/;
/** Age after which a temporary folder can only belong to a build that was killed. */
const ABANDONED_MS = 3_600_000;
/** Number of recent builds that are kept for each target, because programs may still be running from them. */
const RETAINED_BUILDS = 8;
/** Number of times that a build is attempted if its inputs keep changing while it runs. */
const MAX_ATTEMPTS = 3;
const MAX_RENAMES = 20;
const RENAME_RETRY_MS = 100;

/**
 * Lists the files in and below `path`, relative to `root`, in the same order on every platform.
 * @param {string} root
 * @param {string} path
 * @returns {string[]}
 */
function listFiles(root, path) {
  const stats = fs.statSync(join(root, path), { throwIfNoEntry: false });
  if (stats === undefined) return [];
  if (!stats.isDirectory()) return [path];
  return fs
    .readdirSync(join(root, path), { withFileTypes: true })
    .filter(({ name }) => !IGNORED.test(name))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap((entry) => (entry.isFile() ? `${path}/${entry.name}` : listFiles(root, `${path}/${entry.name}`)));
}

/**
 * Hashes the names and contents of the input files. Modification times are ignored, because Git does not keep them.
 * @param {CachedBuild} target
 */
function hashInputs({ root, inputs }) {
  const hash = createHash("sha256");
  for (const file of inputs.flatMap((input) => listFiles(root, input))) {
    const content = fs.readFileSync(join(root, file));
    hash.update(`${file}\0${content.length}\0`).update(content);
  }
  return hash.digest("hex");
}

/**
 * Returns true if `folder` was built from inputs with this hash, and none of its files is missing or truncated.
 * @param {string} folder
 * @param {string} hash
 */
function isCurrent(folder, hash) {
  try {
    const stamp = JSON.parse(fs.readFileSync(join(folder, STAMP_FILE), "utf8"));
    return (
      stamp.hash === hash &&
      Object.entries(stamp.sizes).every(([file, size]) => fs.statSync(join(folder, file)).size === size)
    );
  } catch {
    return false;
  }
}

/**
 * @param {string} folder
 * @param {string} hash
 */
function writeStamp(folder, hash) {
  const sizes = listFiles(folder, ".").map((file) => [file, fs.statSync(join(folder, file)).size]);
  fs.writeFileSync(join(folder, STAMP_FILE), JSON.stringify({ hash, sizes: Object.fromEntries(sizes) }));
}

/**
 * Returns a value that changes whenever an input is written to, even if the change is undone afterwards.
 * @param {CachedBuild} target
 */
function changeTimes({ root, inputs }) {
  const files = inputs.flatMap((input) => listFiles(root, input));
  return files.map((file) => fs.statSync(join(root, file)).ctimeMs).join();
}

/** @param {string} path */
const remove = (path) => fs.rmSync(path, { recursive: true, force: true, maxRetries: 5 });

/**
 * Moves a finished draft to `folder`, unless another process has already put the same build there.
 * @param {string} draft
 * @param {string} folder
 * @param {string} hash
 */
async function publish(draft, folder, hash) {
  for (let attempt = 1; !isCurrent(folder, hash); attempt++) {
    try {
      // A folder that exists at the first attempt may have been published by another process a moment ago.
      if (attempt > 1) remove(folder);
      fs.renameSync(draft, folder);
    } catch (error) {
      // On Windows, a virus scanner can also prevent the rename for a while.
      if (attempt === MAX_RENAMES) throw error;
      await delay(RENAME_RETRY_MS);
    }
  }
}

/**
 * Points the link at `output` to `folder`, its sibling.
 * @param {string} output
 * @param {string} folder
 */
function link(output, folder) {
  const isLinked = () => fs.existsSync(output) && fs.realpathSync(output) === fs.realpathSync(folder);
  if (isLinked()) return;
  try {
    remove(output);
    // On Windows this makes a junction, which needs no privileges. Other systems ignore the type.
    fs.symlinkSync(basename(folder), output, "junction");
  } catch (error) {
    // Another process may have made the same link in the meantime.
    if (!isLinked()) throw error;
  }
  // Marks the build as recently used, so that it is pruned last.
  fs.utimesSync(folder, new Date(), new Date());
}

/**
 * Removes the oldest builds of a target, and the drafts of builds that were killed.
 * @param {string} output
 */
function prune(output) {
  /** @param {string} prefix */
  const siblings = (prefix) =>
    fs
      .readdirSync(dirname(output))
      .filter((name) => name.startsWith(prefix))
      .map((name) => join(dirname(output), name))
      .map((path) => ({ path, modifiedMs: fs.statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0 }))
      .sort((a, b) => b.modifiedMs - a.modifiedMs);
  const oldBuilds = siblings(`${basename(output)}-`).slice(RETAINED_BUILDS);
  const abandoned = siblings(`.${basename(output)}-`).filter(
    ({ modifiedMs }) => Date.now() - modifiedMs > ABANDONED_MS,
  );
  for (const { path } of [...oldBuilds, ...abandoned]) remove(path);
}

/**
 * Builds into `folder`, unless the inputs change during the build.
 * @param {CachedBuild} target
 * @param {string} output
 * @param {string} folder
 * @param {string} hash
 */
async function buildOnce(target, output, folder, hash) {
  // The draft is a sibling of the result, so that relative paths in source maps stay valid after the rename.
  const draft = join(dirname(output), `.${basename(output)}-${randomUUID()}`);
  fs.mkdirSync(draft, { recursive: true });
  try {
    const timesBefore = changeTimes(target);
    await target.build(draft);
    if (changeTimes(target) !== timesBefore || hashInputs(target) !== hash) return;
    writeStamp(draft, hash);
    await publish(draft, folder, hash);
    prune(output);
  } finally {
    remove(draft);
  }
}

/** @type {typeof import("./cache.cjs").buildIfStale} */
async function buildIfStale(target) {
  const output = join(target.root, target.output);
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    const hash = hashInputs(target);
    const folder = `${output}-${hash.slice(0, 12)}`;
    if (!isCurrent(folder, hash)) await buildOnce(target, output, folder, hash);
    if (isCurrent(folder, hash)) {
      link(output, folder);
      return folder;
    }
  }
  throw new Error(`Cannot build ${target.output} because its sources keep changing. Finish editing and try again.`);
}

module.exports = { STAMP_FILE, buildIfStale };
