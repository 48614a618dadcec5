import { createHash } from "node:crypto";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";

/** The folders of `contracts` that are never deployed with a network: mocks, developers' games and test tools. */
const NON_PRODUCTION_FOLDERS: readonly string[] = ["mocks", "games", "testing"];

/** Returns true for the source name of a production contract, such as `contracts/qsc/QSC.sol`. */
export const isProductionSource = (source: string): boolean =>
  source.startsWith("contracts/") && !NON_PRODUCTION_FOLDERS.includes(source.split("/")[1] ?? "");

/** Lists all sources by their paths below `contracts`. */
export function allSources(root: string): readonly string[] {
  return readdirSync(join(root, "contracts"), { recursive: true, encoding: "utf8" })
    .map((file) => file.replaceAll("\\", "/"))
    .filter((path) => path.endsWith(".sol"))
    .sort();
}

/** Lists the sources of the production contracts by their paths below `contracts`. */
export const productionSources = (root: string): readonly string[] =>
  allSources(root).filter((path) => isProductionSource(`contracts/${path}`));

/** Returns the path below `contracts` of each production contract and library, by its name. */
export function productionContracts(root: string): ReadonlyMap<string, string> {
  const declarations = productionSources(root).flatMap((path) => {
    const source = readFileSync(join(root, "contracts", path), "utf8");
    return Array.from(source.matchAll(/^(?:contract|library) (\w+)/gm), ([, name = ""]) => [name, path] as const);
  });
  return new Map(declarations);
}

/** A shell command that prints the same hash as `hashSources`, so that an auditor need not trust this code. */
export const HASH_COMMAND =
  `find contracts -name '*.sol' ${NON_PRODUCTION_FOLDERS.map((folder) => `! -path 'contracts/${folder}/*'`).join(" ")} |\n` +
  "  LC_ALL=C sort | xargs shasum -a 256 | shasum -a 256";

const sha256 = (data: string | Buffer): string => createHash("sha256").update(data).digest("hex");

/** Returns the SHA-256 hash of the production sources' paths and contents. */
export function hashSources(root: string): string {
  const lines = productionSources(root).map(
    (path) => `${sha256(readFileSync(join(root, "contracts", path)))}  contracts/${path}\n`,
  );
  return sha256(lines.join(""));
}
