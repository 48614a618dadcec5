// This file is plain JavaScript because it decides whether anything must be compiled. Loading a TypeScript compiler
// to answer that question would cost more than the answer saves.
const { createHash, randomUUID } = require("node:crypto");
const {
  existsSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} = require("node:fs");
const { basename, dirname, join } = require("node:path");

/** File in each output folder that records the hash of the inputs and the size of every output. */
const STAMP_FILE = ".build.json";
/** Names that are never read by a build: documentation, hidden files, and folders that commands write to. */
const IGNORED = /^\.|\.md$|^(node_modules|dist|deployments)$/;
/** Age after which a temporary folder can only belong to a build that was killed. */
const ABANDONED_MS = 3_600_000;
/** Number of times that a build is attempted if its inputs keep changing while it runs. */
const MAX_ATTEMPTS = 3;

/** Lists the files in and below `path`, relative to `root`, in the same order on every platform. */
function listFiles(root, path) {
  const stats = statSync(join(root, path), { throwIfNoEntry: false });
  if (stats === undefined) return [];
  if (!stats.isDirectory()) return [path];
  return readdirSync(join(root, path), { withFileTypes: true })
    .filter(({ name }) => !IGNORED.test(name))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap((entry) => (entry.isFile() ? `${path}/${entry.name}` : listFiles(root, `${path}/${entry.name}`)));
}

/** Hashes the names and contents of the input files. Modification times are ignored, because Git does not keep them. */
function hashInputs({ root, inputs }) {
  const hash = createHash("sha256");
  for (const file of inputs.flatMap((input) => listFiles(root, input))) {
    const content = readFileSync(join(root, file));
    hash.update(`${file}\0${content.length}\0`).update(content);
  }
  return hash.digest("hex");
}

/** Returns true if `folder` was built from inputs with this hash, and none of its files is missing or truncated. */
function isCurrent(folder, hash) {
  try {
    const stamp = JSON.parse(readFileSync(join(folder, STAMP_FILE), "utf8"));
    return (
      stamp.hash === hash &&
      Object.entries(stamp.sizes).every(([file, size]) => statSync(join(folder, file)).size === size)
    );
  } catch {
    return false;
  }
}

function writeStamp(folder, hash) {
  const sizes = listFiles(folder, ".").map((file) => [file, statSync(join(folder, file)).size]);
  writeFileSync(join(folder, STAMP_FILE), JSON.stringify({ hash, sizes: Object.fromEntries(sizes) }));
}

/** Moves a finished draft to `output`, unless another process has already put the same build there. */
function publish(draft, output, hash) {
  if (isCurrent(output, hash)) return;
  const previous = `${draft}.previous`;
  try {
    if (existsSync(output)) renameSync(output, previous);
    renameSync(draft, output);
  } catch (error) {
    if (!isCurrent(output, hash)) throw error;
  } finally {
    rmSync(previous, { recursive: true, force: true });
  }
}

function removeAbandonedDrafts(parent, prefix) {
  for (const name of readdirSync(parent).filter((each) => each.startsWith(prefix))) {
    const modifiedMs = statSync(join(parent, name), { throwIfNoEntry: false })?.mtimeMs ?? Date.now();
    if (Date.now() - modifiedMs > ABANDONED_MS) rmSync(join(parent, name), { recursive: true, force: true });
  }
}

/** See `cache.d.cts`. */
async function buildIfStale(target) {
  const output = join(target.root, target.output);
  const prefix = `.${basename(output)}-`;
  let hash = hashInputs(target);
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    if (isCurrent(output, hash)) return;
    // The draft is a sibling of the output, so that relative paths in source maps stay valid after the rename.
    const draft = join(dirname(output), prefix + randomUUID());
    mkdirSync(draft, { recursive: true });
    removeAbandonedDrafts(dirname(output), prefix);
    try {
      await target.build(draft);
      const hashAfterBuild = hashInputs(target);
      if (hashAfterBuild === hash) {
        writeStamp(draft, hash);
        return publish(draft, output, hash);
      }
      hash = hashAfterBuild;
    } finally {
      rmSync(draft, { recursive: true, force: true });
    }
  }
  throw new Error(`Cannot build ${target.output} because its sources keep changing. Finish editing and try again.`);
}

module.exports = { STAMP_FILE, buildIfStale };
