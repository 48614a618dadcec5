// The `tsx` command for npm scripts. It checks the version of Node.js before it loads anything else.
require("./requireNode.cjs");
import("tsx/cli");
