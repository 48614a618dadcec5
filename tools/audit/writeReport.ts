import { spawnSync } from "node:child_process";

// Entry point of `npm run audit:report`. It runs every step even if an earlier one fails, and exits with code 1 if any
// failed.

/**
 * Slither runs first, so that a missing installation is reported immediately. The long commands record their own
 * results, and the last step generates the page from those records.
 */
const STEPS = [
  "npm run slither",
  "npm run snapshot -- --check size layout",
  "npm run coverage",
  "npm run gas",
  "npm run prove",
  "npm run prove -- --planted",
  "npm run snapshot -- audit",
];

const seconds = (): number => Math.round(process.uptime());

const failed: string[] = [];
for (const [index, command] of STEPS.entries()) {
  console.log(`\n${command} (step ${index + 1} of ${STEPS.length}, after ${seconds()} s)`);
  const { status } = spawnSync(command, { shell: true, stdio: ["ignore", "inherit", "inherit"] });
  if (status !== 0) failed.push(command);
}
console.log("");
for (const command of STEPS) console.log(`${failed.includes(command) ? "FAILED" : "ok"} ${command}`);
console.log(`The results are in docs/benchmarks.md (${seconds()} s).`);
if (failed.length > 0) process.exitCode = 1;
