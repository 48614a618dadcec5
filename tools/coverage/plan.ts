import { existsSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";

/** Folders of `contracts` without production code. */
const UNMEASURED: readonly string[] = ["mocks", "access"];

/** Lists the modules: the folders of production contracts. */
export function modulesOf(root: string): readonly string[] {
  return readdirSync(join(root, "contracts")).filter(
    (entry) => !UNMEASURED.includes(entry) && statSync(join(root, "contracts", entry)).isDirectory(),
  );
}

/**
 * Tests left out of the measurement: models, which repeat for minutes what other tests do once, and tests named
 * `process` or in `endToEnd`, which use nodes in other processes, where no line is counted. Tests of gas and size have
 * `[gas]` in their title and are skipped too.
 */
const LEFT_OUT = /(model|process)\.test\.ts$|\/endToEnd\//i;

export function testsOf(root: string): readonly string[] {
  return modulesOf(root)
    .map((module) => `test/${module}`)
    .filter((folder) => existsSync(join(root, folder)))
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true, encoding: "utf8" }).map((file) => `${folder}/${file}`),
    )
    .filter((file) => file.endsWith(".test.ts") && !LEFT_OUT.test(file))
    .sort();
}
