import { spawnSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { findChromium } from "./chromium";

/**
 * Entry point of `npm run test:browser`: tests the pages in a real browser. The response times that it prints are those
 * of this machine only if nothing else runs.
 */
const found = findChromium();
if (found === undefined) {
  const line = "NO BROWSER: the tests of the pages DID NOT RUN. Install Chromium or Chrome, or name one in CHROMIUM.";
  console.warn(`\n${"!".repeat(line.length)}\n${line}\n${"!".repeat(line.length)}\n`);
} else {
  // In the order of their names: the last ones change the shared network's fees and clocks.
  const files = readdirSync(__dirname)
    .filter((file) => file.endsWith(".test.ts"))
    .sort();
  const mocha = require.resolve("mocha/bin/mocha.js");
  const args = [
    "--require",
    "tsx/cjs",
    "--require",
    join(__dirname, "playground.ts"),
    "--timeout",
    "300000",
    ...process.argv.slice(2),
  ];
  const { status } = spawnSync(process.execPath, [mocha, ...args, ...files.map((file) => join(__dirname, file))], {
    stdio: "inherit",
    env: { ...process.env, CHROMIUM: found },
  });
  process.exitCode = status ?? 1;
}
