import { readFileSync } from "node:fs";
import { join } from "node:path";
import { transformSync } from "esbuild";
import { engines } from "../../package.json";

/**
 * Returns an ES module that runs the check in `requireNode.cjs`, and then imports a bundled program. The check cannot be
 * a part of the bundle, because Node.js parses and links all static imports before it runs any code.
 * @param bundle The program's file, relative to the returned module.
 */
export function startScript(bundle: string): string {
  const source = readFileSync(join(__dirname, "requireNode.cjs"), "utf8");
  const check = source.replace('require("../../package.json")', JSON.stringify({ engines }));
  return `${transformSync(check, { minify: true }).code}await import(${JSON.stringify(bundle)});\n`;
}
