import { execSync } from "node:child_process";
import { mkdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { PRODUCT_FOLDER } from "../../runtime/installation";

// Entry point of `npm run pack:sdk`. It runs `npm pack` into the folder that the first argument names, or into
// `.data/sdk`, and prints the tarball's path.

const destination = resolve(process.argv[2] ?? join(PRODUCT_FOLDER, ".data/sdk"));
mkdirSync(destination, { recursive: true });
const env = { ...process.env, npm_config_pack_destination: destination };
// npm runs through a shell, because it is a batch file on Windows.
const output = execSync("npm pack --silent", { cwd: PRODUCT_FOLDER, env, encoding: "utf8" });
console.log(join(destination, output.trim()));
