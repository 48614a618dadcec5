// The `tsx` command for npm scripts. It checks the version of Node.js before it loads anything else.
require("./requireNode.cjs");
// These scripts are tests, examples, benchmarks and tools, so no task that they start may read the user's `.env`.
process.env.IGNORE_DOTENV = "true";
// @ts-expect-error The command has no type declarations.
import("tsx/cli");
