import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { exampleFiles } from "./exampleFiles";

// Entry point of `npm run snapshot -- examples`. With `--check`, it writes nothing, and fails if a file is out of date.

const isCheck = process.argv.includes("--check");

for (const [path, text] of exampleFiles()) {
  const file = join(__dirname, "../../..", path);
  const isCurrent = readFileSync(file, "utf8") === text;
  console.log(`${path}: ${isCurrent ? "as before" : "differs from its schema"}`);
  if (!isCheck) writeFileSync(file, text);
  else if (!isCurrent) process.exitCode = 1;
}
