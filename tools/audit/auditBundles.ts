import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { PRODUCT_FOLDER } from "../../runtime/installation";
import { NATIVE_PACKAGES } from "../build/nativePackages";
import { ensureBuilt } from "../build/targets.cjs";
import { seriousAdvisories } from "./advisories";

// Entry point of `npm run audit:bundles`. The packages inside the relayer and the site are development dependencies, so
// `npm audit --omit=dev` would miss them.

async function auditBundles(): Promise<void> {
  const bundled = JSON.parse(readFileSync(join(await ensureBuilt("programs"), "sources.json"), "utf8")) as string[];
  const files = [...bundled, ...NATIVE_PACKAGES.map((name) => `node_modules/${name}`)];
  // npm exits with 1 if any package has an advisory, so only its report counts.
  const options = { cwd: PRODUCT_FOLDER, shell: true, encoding: "utf8" } as const;
  const { stdout } = spawnSync("npm audit --json --include=dev", options);
  const report = JSON.parse(stdout) as { readonly message?: string };
  if (report.message !== undefined) throw new Error(`npm could not get the advisories: ${report.message}`);
  const advisories = seriousAdvisories(report, files);
  if (advisories.length > 0) throw new Error(advisories.join("\n"));
  console.log("No package in the relayer or the site has a high or critical advisory.");
}

auditBundles().catch((error: Error) => {
  console.error(error.message);
  process.exitCode = 1;
});
