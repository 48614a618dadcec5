const { randomUUID } = require("node:crypto");
const { existsSync, readdirSync } = require("node:fs");
const { readFile, rename, writeFile } = require("node:fs/promises");
const { dirname, join } = require("node:path");
const { promisify } = require("node:util");
const { brotliCompress } = require("node:zlib");

/** Matches the gzip version of each text file that a page loads. */
const GZIPPED_TEXT = /(\.(js|json|css|svg)|^index\.html)\.gz$/;

/** @type {typeof import("./brotli.cjs").addBrotli} */
async function addBrotli(folder) {
  const gzipped = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((file) => GZIPPED_TEXT.test(file));
  const texts = gzipped.map((file) => join(folder, file.slice(0, -".gz".length)));
  const missing = texts.filter((text) => !existsSync(`${text}.br`));
  if (missing.length > 0) process.stderr.write("Compressing the web app...\n");
  const writing = missing.map(async (text) => {
    // A running site may serve the folder, and must never find a part of a file.
    const draft = join(dirname(folder), `.brotli-${randomUUID()}`);
    await writeFile(draft, await promisify(brotliCompress)(await readFile(text)));
    await rename(draft, `${text}.br`);
  });
  await Promise.all(writing);
}

module.exports = { addBrotli };
